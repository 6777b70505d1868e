# What `make test` does not install by itself on a machine that is not Debian: a recent Rust, WebKit
# and Chinese glyphs.  Chrome, Firefox and their drivers are on the hosted machine already.
name: machine
description: Prepares a hosted machine and brings back what earlier runs compiled
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v5
      with:
        node-version: 20
        cache: npm
    - shell: bash
      run: |
        rustup toolchain install stable --profile minimal --component clippy,rustfmt
        rustup default stable
        sudo apt-get update
        sudo apt-get install -y --no-install-recommends fonts-noto-cjk webkit2gtk-driver xvfb xauth
    - uses: actions/cache@v5
      with:
        path: |
          ~/.cargo/bin/trunk
          ~/.cargo/bin/wasm-bindgen*
          .tools
          ~/.cargo/registry/cache
          ~/.cargo/registry/index
          target
        key: ${{ runner.os }}-${{ hashFiles('Cargo.lock', 'tools/setup.sh') }}-${{ github.sha }}
        restore-keys: ${{ runner.os }}-${{ hashFiles('Cargo.lock', 'tools/setup.sh') }}-
