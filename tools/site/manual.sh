#!/usr/bin/env bash
# Builds docs/ into target/manual/. Its figures and examples expect the app in the folder above.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
. tools/setup/setup.sh
need_basics
need_mdbook
need_command

book=target/book
rm -rf "$book"
mkdir -p "$book/theme/fonts"
cp www/manual/{book.toml,manual.js} "$book/"
cp www/icon.svg "$book/theme/favicon.svg"
echo "/* Replaces mdBook's fonts: manual.css uses the app's. */" >"$book/theme/fonts/fonts.css"
mkdir "$book/src"
cp -r docs/pictures "$book/src/"
# The pages that SUMMARY.md lists outside docs/. tools/site/manual.mjs corrects the links from and to them.
cp embed/README.md "$book/src/element.md"
cp CHANGELOG.md "$book/src/changelog.md"
cp CONTRIBUTING.md "$book/src/contributing.md"
node tools/site/figures.mjs blocks "$book/blocks"
"$BIVALENT" markdown "$book"/blocks/*.md --force --home ../ --out "$book/src" >/dev/null
"$BIVALENT" --lang zh-Hans markdown "$book"/blocks/zh-Hans/*.md --force --home ../../ --out "$book/src/zh-Hans" >/dev/null
node tools/site/manual.mjs "$book"
# Hidden files are notes of the generators.
find "$book/book" -type f -name ".*" -delete

rm -rf target/manual
mv "$book/book" target/manual
