# Runs the checks of pull requests, and builds the site for the workflows that publish.
name: ci
on:
  pull_request:
  workflow_call:
    inputs:
      host:
        description: The address that link previews name
        type: string
        default: ""
      all:
        description: Whether to run `make test-all` instead of the checks of pull requests
        type: boolean
        default: false
      untested:
        description: Whether to build the site without the checks of pull requests
        type: boolean
        default: false
permissions:
  contents: read
jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    env:
      BIVALENT_HOST: ${{ inputs.host }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/machine
      - name: Run the checks of pull requests
        if: ${{ !inputs.all && !inputs.untested }}
        run: .ci/run
      - name: Run all tests
        if: inputs.all
        run: make test-all
      # The cache may hold the packages of an earlier version.
      - name: Build the site and its packages
        if: github.event_name != 'pull_request'
        run: rm -rf target/package && make dist
      - name: Open the site in a browser
        if: github.event_name != 'pull_request'
        run: make test-site
      - if: github.event_name != 'pull_request'
        uses: actions/upload-artifact@v6
        with:
          name: built
          path: |
            dist
            target/package/*.tar.gz
            target/package/*.tgz
