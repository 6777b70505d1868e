# Installs what the checks cannot install by themselves outside Debian. Hosted machines already have
# Chrome and Firefox.
name: machine
description: Installs the toolchains and restores the build cache
inputs:
  page:
    description: Whether the job builds and tests the page
    default: "true"
  cache:
    description: Whether the job reuses what earlier runs compiled
    default: "true"
runs:
  using: composite
  steps:
    # Pinned, because a new compiler changes lints and download sizes.
    - name: Install Rust
      shell: bash
      run: |
        rustup toolchain install 1.100 --profile minimal --component clippy,rustfmt
        rustup default 1.100
    - if: inputs.page == 'true'
      uses: actions/setup-node@v7
      with:
        node-version: 26
        cache: npm
    - name: Install fonts and WebKit
      if: inputs.page == 'true'
      shell: bash
      run: |
        sudo apt-get update
        sudo apt-get install -y --no-install-recommends fonts-noto-cjk webkit2gtk-driver xvfb xauth
    - if: inputs.cache == 'true'
      uses: actions/cache@v5
      with:
        path: |
          ~/.cargo/bin/trunk
          ~/.cargo/bin/wasm-bindgen*
          .tools
          ~/.cargo/registry/cache
          ~/.cargo/registry/index
          target
        key: ${{ runner.os }}-${{ github.job }}-${{ hashFiles('Cargo.lock', 'tools/setup/setup.sh', '.github/actions/machine/action.yml') }}-${{ github.sha }}
        restore-keys: ${{ runner.os }}-${{ github.job }}-${{ hashFiles('Cargo.lock', 'tools/setup/setup.sh', '.github/actions/machine/action.yml') }}-
