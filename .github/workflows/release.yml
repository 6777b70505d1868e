# Makes a release of a version tag, with the site archive and the npm package, once every check has passed.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  checks:
    uses: ./.github/workflows/ci.yml
  release:
    needs: checks
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
      TAG: ${{ github.ref_name }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: built
      # An immutable release accepts files only while it is a draft. A repeated run finds its draft.
      - run: gh release view "$TAG" || gh release create "$TAG" --draft --verify-tag --generate-notes
      - run: gh release upload "$TAG" target/package/*.tar.gz target/package/*.tgz --clobber
      - run: gh release edit "$TAG" --draft=false
