#!/usr/bin/env bash
# Builds docs/ into target/manual/. Its figures and examples expect the app in the folder above.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. tools/setup.sh
need_basics
need_mdbook

book=target/book
rm -rf "$book"
mkdir -p "$book/theme/fonts"
cp www/manual/{book.toml,manual.js} "$book/"
cp www/icon.svg "$book/theme/favicon.svg"
echo "/* Replaces mdBook's fonts: manual.css uses the app's. */" >"$book/theme/fonts/fonts.css"
cp -r docs "$book/src"
# The command writes these pages, and never replaces a file that contains a block.
rm "$book"/src/*.md "$book"/src/zh-Hans/*.md
# The pages that SUMMARY.md lists outside docs/. tools/manual.mjs corrects the links from and to them.
cp embed/README.md "$book/src/element.md"
cp CHANGELOG.md "$book/src/changelog.md"
run_bivalent markdown docs/*.md --force --home ../ --out "$book/src" >/dev/null
run_bivalent --lang zh-Hans markdown docs/zh-Hans/*.md --force --home ../../ --out "$book/src/zh-Hans" >/dev/null
node tools/manual.mjs "$book"
# Hidden files are notes of the generators.
find "$book/book" -type f -name ".*" -delete

rm -rf target/manual
mv "$book/book" target/manual
