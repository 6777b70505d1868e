#!/usr/bin/env bash
# Functions that the other scripts source. Each `need_*` function installs a tool if it is missing or
# has the wrong version.
#
# Trunk and mdBook come prebuilt from `cargo binstall`, or from conda-forge if micromamba or conda
# is present. Otherwise they are compiled. wasm-bindgen also comes from `cargo binstall`, or is
# compiled from the small wrapper in tools/setup/bindgen.

# The second version of each tool is the latest on conda-forge. It is accepted to save compiling the first.
trunk_version=0.22.1
older_trunk_version=0.21.14
# www/manual/ and tools/site/manual.mjs rely on the theme of these versions.
mdbook_version=0.5.4
older_mdbook_version=0.5.2

cargo_root=${CARGO_INSTALL_ROOT:-${CARGO_HOME:-$HOME/.cargo}}
export PATH="$PWD/.tools/bin:$PWD/node_modules/.bin:$cargo_root/bin:$PATH"

. tools/setup/progress.sh

# Prints the path of the first of the given commands that exists.
first_of() {
    local name
    for name in "$@"; do
        if [ -n "$name" ] && command -v "$name"; then return; fi
    done
}

# has_version COMMAND VERSION
has_version() {
    hash -r
    [[ " $("$1" --version 2>/dev/null | head -n 1) " == *[\ v]"$2 "* ]]
}

need_rust() {
    command -v cargo >/dev/null || die "Rust is missing: install it with rustup, https://rustup.rs"
    local needed found oldest
    needed=$(awk -F '"' '/^rust-version = / { print $2 }' Cargo.toml)
    found=$(rustc --version | cut -d ' ' -f 2)
    oldest=$(printf '%s\n' "$needed" "$found" | sort -t . -k 1,1n -k 2,2n | head -n 1)
    [ "$oldest" != "$needed" ] || return 0
    command -v rustup >/dev/null || die "Rust $found is too old; $needed or later is needed. Install it with rustup, https://rustup.rs"
    die "Rust $found is too old; $needed or later is needed. Run \`rustup update stable\`, and \`rustup override set stable\` if you use another toolchain"
}

need_basics() {
    need_rust
    command -v node >/dev/null || die "Node.js 26 or later is missing: https://nodejs.org"
    local major
    major=$(node -p 'process.versions.node.split(".")[0]')
    [ "$major" -ge 26 ] || die "Node.js $major is too old; 26 or later is needed"
}

need_wasm_target() {
    [ -d "$(rustc --print sysroot)/lib/rustlib/wasm32-unknown-unknown" ] && return
    command -v rustup >/dev/null || die "Rust's wasm32-unknown-unknown target is missing"
    say "Adding Rust's WebAssembly target."
    rustup target add wasm32-unknown-unknown
}

# Trunk runs cargo offline, so all crates must be downloaded first.
need_crates() { cargo fetch --locked; }

# Gets what Cargo needs to compile the app. The versions are checked before anything is installed.
need_toolchain() {
    need_basics
    need_wasm_target
    need_crates
}

need_npm() {
    local sum
    sum=$(node -p 'crypto.createHash("sha256").update(fs.readFileSync("package-lock.json")).digest("hex")')
    [ "$(cat node_modules/.bivalent-lock 2>/dev/null)" != "$sum" ] || return 0
    command -v npm >/dev/null || die "npm is missing; it comes with Node.js"
    say "Installing the npm packages."
    npm ci --no-audit --no-fund --loglevel=error
    printf '%s' "$sum" >node_modules/.bivalent-lock
}

# download_tool ROOT CRATE VERSION: installs a prebuilt binary into ROOT/bin. Fails without cargo-binstall.
download_tool() {
    command -v cargo-binstall >/dev/null &&
        cargo binstall --no-confirm --force --disable-strategies compile --root "$1" "$2@$3"
}

# compile_tool ROOT ARGUMENTS...: runs `cargo install` into ROOT/bin. Optimising all of a build tool would
# take longer than it saves, so only crates with their own profile settings are optimised.
compile_tool() {
    local options=(--force --root "$1") build=$PWD/target/tools
    shift
    CARGO_PROFILE_RELEASE_LTO=off \
    CARGO_PROFILE_RELEASE_CODEGEN_UNITS=2 \
    CARGO_PROFILE_RELEASE_OPT_LEVEL=0 \
    CARGO_PROFILE_RELEASE_DEBUG=0 \
    CARGO_PROFILE_RELEASE_PANIC=abort \
    CARGO_TARGET_DIR=$build \
        cargo install "${options[@]}" "$@"
    rm -rf "$build"
}

# conda_tool NAME VERSION: installs a prebuilt binary from conda-forge into .tools/bin.
conda_tool() {
    local conda prefix=$PWD/.tools/$1
    conda=$(first_of micromamba conda)
    [ -n "$conda" ] || return 1
    rm -rf "$prefix"
    mkdir -p .tools/bin
    "$conda" create --yes --quiet --prefix "$prefix" --override-channels --channel conda-forge \
        "$1=$2" >/dev/null || return 1
    ln -sf "../$1/bin/$1" ".tools/bin/$1"
    has_version "$1" "$2"
}

need_trunk() {
    has_version trunk "$trunk_version" && return
    has_version trunk "$older_trunk_version" && return
    # Another version, installed for another project, is left in place.
    local root=$cargo_root
    ! command -v trunk >/dev/null || root=$PWD/.tools
    say "Installing Trunk."
    download_tool "$root" trunk "$trunk_version" && return
    conda_tool trunk "$older_trunk_version" && return
    say "Found no prebuilt Trunk (tried cargo-binstall, micromamba and conda). Compiling it takes a few minutes."
    compile_tool "$root" trunk --version "$trunk_version" --locked --no-default-features --features rustls
}

need_mdbook() {
    has_version mdbook "$mdbook_version" && return
    has_version mdbook "$older_mdbook_version" && return
    say "Installing mdBook into .tools/."
    download_tool "$PWD/.tools" mdbook "$mdbook_version" && return
    conda_tool mdbook "$older_mdbook_version" && return
    say "Found no prebuilt mdBook (tried cargo-binstall, micromamba and conda). Compiling it takes a few minutes."
    compile_tool "$PWD/.tools" mdbook --version "$mdbook_version" --locked --no-default-features --features search
}

# The wasm-bindgen command must have the same version as the crate in Cargo.lock.
wasm_bindgen_version() {
    awk '$0 == "name = \"wasm-bindgen\"" { getline; gsub(/[^0-9.]/, ""); print; exit }' Cargo.lock
}

need_wasm_bindgen() {
    local version
    version=$(wasm_bindgen_version)
    has_version wasm-bindgen "$version" && return
    say "Installing wasm-bindgen $version into .tools/."
    download_tool "$PWD/.tools" wasm-bindgen-cli "$version" && return
    grep -qx "version = \"$version\"" tools/setup/bindgen/Cargo.toml ||
        die "tools/setup/bindgen must be updated to wasm-bindgen $version, the version in Cargo.lock"
    compile_tool "$PWD/.tools" --path tools/setup/bindgen --locked
}

# Installs the official command for the user. tools/setup/bindgen stays in .tools/: other projects need more options.
install_official_wasm_bindgen() {
    local version crate optimise=()
    version=$(wasm_bindgen_version)
    say "Installing wasm-bindgen $version into $cargo_root/bin."
    download_tool "$cargo_root" wasm-bindgen-cli "$version" && return
    for crate in walrus wasmparser wasm-encoder wasm-bindgen-cli-support; do
        optimise+=(--config "profile.release.package.$crate.opt-level=1")
    done
    # No --locked: the release's lock file names a crate that some mirrors lack.
    compile_tool "$cargo_root" wasm-bindgen-cli --version "$version" --no-default-features "${optimise[@]}"
}

# Installs the tools that turn the compiled app into a site.
need_app_tools() {
    need_npm
    need_trunk
    need_wasm_bindgen
}

# Runs Trunk, which prints only warnings and errors.
run_trunk() {
    # Trunk accepts only `true` as the value of NO_COLOR.
    if [ -n "${NO_COLOR:-}" ]; then export NO_COLOR=true; else unset NO_COLOR; fi
    TRUNK_SKIP_VERSION_CHECK=true trunk --log=warn "$@"
}

# Runs Trunk once everything is compiled, when Cargo would only repeat "Finished".
quiet_trunk() { CARGO_TERM_QUIET=true run_trunk "$@"; }

# cargo_output PROFILE [TARGET]: prints the folder into which Cargo builds. CARGO_TARGET_DIR and Cargo's configuration can move it.
cargo_output() {
    local root folder=$1
    root=$(cargo metadata --no-deps --format-version 1 | node -p 'JSON.parse(fs.readFileSync(0)).target_directory')
    [ "$folder" != dev ] || folder=debug
    say "$root/${2:+$2/}$folder"
}

# compile_page PROFILE [--examples]: compiles the page and the engine in parallel, and with --examples also
# those of tools/build/programs.sh. Trunk would compile them in turn.
compile_page() {
    cargo build --locked --package bivalent-web --target wasm32-unknown-unknown --bins --profile "$@"
}

# Compiles the app without optimization. Its tools are installed meanwhile, to keep all cores busy.
compile_app() {
    beside "tools" need_app_tools
    compile_page dev
    ! kill -0 "$job" 2>/dev/null || say "Waiting for the tools."
    wait "$job"
}

# need_command [PROFILE]: compiles the command and sets BIVALENT to it, unless that names a command already.
need_command() {
    [ -z "${BIVALENT:-}" ] || return 0
    local profile=${1:-dev}
    cargo build --locked --profile "$profile" --bin bivalent || return
    BIVALENT=$(cargo_output "$profile")/bivalent
    export BIVALENT
}

# Compiles the PNG and GIF renderer. It is always optimized, because a GIF has hundreds of frames.
compile_raster() {
    cargo build --locked --package bivalent-raster --bin raster --features page \
        --target wasm32-unknown-unknown --profile page
}

# True if the layout tests can measure Chinese text. macOS comes with such a font.
has_chinese_font() {
    [ "$(uname)" != Linux ] || [ -n "$(fc-list 'Noto Sans CJK SC' 2>/dev/null)" ]
}

# find_browsers SET: sets CHROMIUM and FIREFOX, and lists in `missing` the Debian packages that a set of tests lacks.
# `main` needs Chromium, `more` also a Chinese font, and `all` every browser.
find_browsers() {
    hash -r
    # The headless shell needs a quarter less processor time than the full browser.
    CHROMIUM=$(first_of "${CHROMIUM:-}" \
        chromium-headless-shell chromium google-chrome google-chrome-stable chromium-browser \
        {,"$HOME"}"/Applications/Chromium.app/Contents/MacOS/Chromium" \
        {,"$HOME"}"/Applications/Google Chrome.app/Contents/MacOS/Google Chrome")
    FIREFOX=$(first_of "${FIREFOX:-}" firefox-esr firefox {,"$HOME"}/Applications/Firefox.app/Contents/MacOS/firefox)
    export CHROMIUM FIREFOX
    missing=()
    [ -n "$CHROMIUM" ] || missing+=(chromium-headless-shell)
    [ "$1" != main ] || return 0

    has_chinese_font || missing+=(fontconfig fonts-noto-cjk)
    [ "$1" = all ] || return 0

    [ -n "$FIREFOX" ] || missing+=(firefox-esr)
    [ "$(uname)" = Linux ] || return 0
    command -v WebKitWebDriver >/dev/null || missing+=(webkit2gtk-driver)
    command -v xvfb-run >/dev/null || missing+=(xvfb)
    command -v xauth >/dev/null || missing+=(xauth)
}

can_install_packages() {
    [ "$(id -u)" = 0 ] && grep -qs '^ID=debian' /etc/os-release
}

# check_browsers SET: fails if browsers are missing and `need_browsers` cannot install them.
check_browsers() {
    find_browsers "$1"
    if [ ${#missing[@]} -eq 0 ] || can_install_packages; then return; fi

    [ "$(uname)" != Linux ] || die "the browser tests need these packages (Debian names): ${missing[*]}"
    [ -n "$CHROMIUM" ] || die "the browser tests need Chrome: install it, or name its path in CHROMIUM"
    die "the browser tests need Firefox: install it, or name its path in FIREFOX"
}

need_browsers() {
    check_browsers "$@"
    [ ${#missing[@]} -gt 0 ] || return 0
    say "Installing for the browser tests: ${missing[*]}."
    local log=target/apt.log
    mkdir -p target
    { apt-get update && DEBIAN_FRONTEND=noninteractive \
        apt-get install -y --no-install-recommends "${missing[@]}"; } >"$log" 2>&1 </dev/null ||
        { tail -n 20 "$log" >&2; die "apt-get could not install ${missing[*]}"; }
    find_browsers "$@"
    [ ${#missing[@]} -eq 0 ] || die "still missing after apt-get: ${missing[*]}"
}
