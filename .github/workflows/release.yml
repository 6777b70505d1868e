# Releases a version tag once every check has passed: the command, the site archive and the npm package.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
env:
  GH_REPO: ${{ github.repository }}
  TAG: ${{ github.ref_name }}
jobs:
  # `cargo binstall` derives the address of a download from these fields.
  manifest:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v5
      - run: node tools/addresses.mjs --release "$TAG" "$GITHUB_SERVER_URL/$GH_REPO"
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
      - run: gh release view "$TAG" || gh release create "$TAG" --draft --verify-tag --generate-notes
      - working-directory: target/package
        run: |
          sha256sum -- *.tar.gz *.tgz >bivalent-site.sha256
          gh release upload "$TAG" ./*.tar.gz ./*.tgz bivalent-site.sha256 --clobber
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
      - uses: actions/checkout@v5
      - uses: ./.github/actions/machine
        with:
          page: false
          cache: false
      - run: node tools/licenses.mjs licenses.txt ${{ matrix.target }}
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
      - run: gh release edit "$TAG" --draft=false
  npm:
    needs: release
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v7
        with:
          name: built
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - name: Publish the package
        env:
          NPM_TOKEN: ${{ secrets.NPM_TOKEN }}
        run: |
          if [ -z "$NPM_TOKEN" ]; then
            echo "::notice::The npm package was not published, because the secret NPM_TOKEN is not set."
            exit 0
          fi
          registry=$(npm config get registry)
          npm config set "${registry#https:}:_authToken" "$NPM_TOKEN"
          if [[ $TAG == *-* ]]; then channel=next; else channel=latest; fi
          npm publish ./target/package/*.tgz --access public --tag "$channel"
