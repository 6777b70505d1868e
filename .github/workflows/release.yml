# Releases a version tag once every check has passed: the command, the site archive, bivalent.html and the npm package.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  GH_REPO: ${{ github.repository }}
  TAG: ${{ github.ref_name }}
  # A version such as 0.2.0-rc1 must not become the latest release, to which the READMEs link.
  PRERELEASE: ${{ contains(github.ref_name, '-') }}
jobs:
  # `cargo binstall` derives the address of a download from these fields.
  manifest:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - name: Check the tag against the manifests
        run: node tools/release/addresses.mjs --release "$TAG" "$GITHUB_SERVER_URL/$GH_REPO"
  checks:
    needs: manifest
    uses: ./.github/workflows/ci.yml
    with:
      all: true
  # An immutable release accepts files only while it is a draft. A repeated run finds its draft.
  draft:
    needs: checks
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: built
      - name: Create a draft release
        run: gh release view "$TAG" || gh release create "$TAG" --draft --verify-tag --generate-notes --prerelease="$PRERELEASE"
      - name: Attach the site, bivalent.html and the npm package
        working-directory: target/package
        run: |
          cp ../../dist/bivalent.html .
          sha256sum -- *.tar.gz *.tgz bivalent.html >bivalent-site.sha256
          gh release upload "$TAG" ./*.tar.gz ./*.tgz bivalent.html bivalent-site.sha256 --clobber
  command:
    needs: draft
    strategy:
      fail-fast: false
      matrix:
        include:
          # Zig links against an older C library than the runner has.
          - { runner: ubuntu-24.04, target: x86_64-unknown-linux-gnu, tool: cargo-zigbuild, glibc: ".2.28" }
          - { runner: ubuntu-24.04, target: aarch64-unknown-linux-gnu, tool: cargo-zigbuild, glibc: ".2.28" }
          - { runner: macos-15, target: aarch64-apple-darwin, tool: cargo }
          - { runner: macos-15, target: x86_64-apple-darwin, tool: cargo }
          - { runner: windows-2025, target: x86_64-pc-windows-msvc, tool: cargo }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    permissions:
      contents: write
    env:
      # Users then need no Visual C++ runtime.
      CARGO_TARGET_X86_64_PC_WINDOWS_MSVC_RUSTFLAGS: -C target-feature=+crt-static
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/machine
        with:
          page: false
          cache: false
      - name: Collect the licences
        run: node tools/release/licenses.mjs licenses.txt ${{ matrix.target }}
      - uses: taiki-e/upload-rust-binary-action@v1
        with:
          bin: bivalent
          package: bivalent
          locked: true
          target: ${{ matrix.target }}${{ matrix.glibc }}
          build-tool: ${{ matrix.tool }}
          leading-dir: true
          include: licenses.txt
          checksum: sha256
          token: ${{ github.token }}
  release:
    needs: command
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    env:
      GH_TOKEN: ${{ github.token }}
    steps:
      - name: Publish the release
        run: gh release edit "$TAG" --draft=false --prerelease="$PRERELEASE"
  # Uses trusted publishing, which names this file and cannot create a package. See docs/development.md.
  npm:
    needs: release
    if: vars.PUBLISH_TO_NPM == 'true'
    runs-on: ubuntu-24.04
    permissions:
      id-token: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: built
      # Trusted publishing needs npm 11.5.1 or later, which Node 26 includes.
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          check-latest: true
      - name: Publish the package
        run: |
          if [ "$PRERELEASE" = true ]; then channel=next; else channel=latest; fi
          npm publish ./target/package/*.tgz --access public --tag "$channel"
