# Attaches the site archive and the npm package to a release, once every check has passed.
name: release
on:
  release:
    types: [published]
permissions:
  contents: write
jobs:
  attach:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
      - run: make test
      - run: make dist
      - run: gh release upload "$TAG" target/package/*.tar.gz target/package/*.tgz --clobber
        env:
          GH_TOKEN: ${{ github.token }}
          TAG: ${{ github.event.release.tag_name }}
