# Runs all checks, for pull requests and for the workflows that publish.
name: ci
on:
  pull_request:
  workflow_call:
    inputs:
      host:
        description: The address that link previews name
        type: string
        default: ""
permissions:
  contents: read
jobs:
  native:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
        with:
          page: false
      - run: make check
  page:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    env:
      BIVALENT_HOST: ${{ inputs.host }}
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
      - run: make check-page
      # The cache may hold the packages of an earlier version.
      - run: rm -rf target/package && make dist
      - if: github.event_name != 'pull_request'
        uses: actions/upload-artifact@v6
        with:
          name: built
          path: |
            dist
            target/package/*.tar.gz
            target/package/*.tgz
