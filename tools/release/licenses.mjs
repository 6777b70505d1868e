// @ts-check
// Writes the licences of all that is compiled into the page: our own, those of the crates, of Rust's standard
// library and of the font. Whoever publishes dist/ has to pass them on.
//
//   node tools/release/licenses.mjs FILE [TARGET]    with a Rust target, the licences of the command instead

import { execFileSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * @typedef {object} Crate
 * @property {string} name
 * @property {string} version
 * @property {string | null} license
 * @property {string | null} source
 * @property {string | null} repository
 * @property {string} manifest_path
 */

const [file, commandTarget] = process.argv.slice(2);
if (!file) throw new Error("node tools/release/licenses.mjs FILE [TARGET]");

const TARGET = commandTarget ?? "wasm32-unknown-unknown";
const PACKAGES = commandTarget
  ? ["--package", "bivalent"]
  : ["--package", "bivalent-web", "--package", "bivalent-raster", "--features", "bivalent-raster/page"];
const APACHE = "Apache-2.0";

/** @param {string} path */
const read = (path) => readFileSync(path, "utf8").replaceAll("\r\n", "\n").trim();

/** @param {string} command @param {string[]} options */
const told = (command, ...options) =>
  execFileSync(command, options, { encoding: "utf8", maxBuffer: 1 << 28, stdio: ["ignore", "pipe", "inherit"] });

/** The crates of others that become part of the programs: no build scripts, and no macros. */
function crates() {
  const tree = told(
    "cargo", "tree", "--locked", "--target", TARGET, "--edges", "normal,no-proc-macro", "--prefix", "none",
    ...PACKAGES, "--format", "{p}",
  );
  const compiled = new Set(tree.split("\n").map((line) => line.split(" ").slice(0, 2).join(" ")));
  /** @type {{ packages: Crate[] }} */
  const { packages } = JSON.parse(
    told("cargo", "metadata", "--locked", "--filter-platform", TARGET, "--format-version", "1"),
  );
  return packages
    .filter(({ name, version, source }) => source && compiled.has(`${name} v${version}`))
    .sort((a, b) => (`${a.name} ${a.version}` < `${b.name} ${b.version}` ? -1 : 1));
}

/** The texts that a crate brings along. @param {Crate} crate @param {RegExp} names */
function texts({ manifest_path }, names) {
  const folder = dirname(manifest_path);
  const files = readdirSync(folder, { withFileTypes: true });
  return files.filter((file) => file.isFile() && names.test(file.name)).map(({ name }) => read(join(folder, name))).sort();
}

/** The licence at the head of a crate's source, for those that have no file for it. @param {Crate} crate */
function heading({ manifest_path }) {
  const [, text] = /^\/\*([^]*?)\*\//.exec(read(join(dirname(manifest_path), "src/lib.rs"))) ?? [];
  return text?.includes("Permission is hereby granted") ? [text.replace(/^ \* ?/gm, "").trim()] : [];
}

/** Whether a crate may be passed on by the Apache License alone. @param {Crate} crate */
const isApache = ({ license }) =>
  !/ AND |[()]/.test(license ?? "") && (license ?? "").split(/ OR |\s*\/\s*/).includes(APACHE);

/** The packages of which the editor for programs consists, by the text of their licences. */
async function packages() {
  // A build of the command installs no npm packages.
  const { build } = await import("esbuild");
  const { metafile } = await build({
    entryPoints: ["www/editor.js"], bundle: true, write: false, metafile: true, format: "esm", outdir: "dist",
  });
  const folders = Object.keys(metafile.inputs).flatMap((file) => /^node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? []);
  /** @type {Map<string, string[]>} */
  const own = new Map();
  for (const folder of [...new Set(folders)].sort()) {
    const { name, version } = JSON.parse(read(join(folder, "package.json")));
    const text = read(join(folder, "LICENSE"));
    own.set(text, [...(own.get(text) ?? []), `${name} ${version}`]);
  }
  return own;
}

/** The licence of the tables of characters in Rust's standard library, where the toolchain has its text. */
function unicode() {
  const file = join(told("rustc", "--print", "sysroot").trim(), "share/doc/rust/licenses/Unicode-3.0.txt");
  return existsSync(file) ? read(file) : "Unicode License V3: https://www.unicode.org/license.txt";
}

async function licenses() {
  const all = crates();
  const named = (/** @type {Crate} */ { name, version, repository }) =>
    `${name} ${version}${repository ? `  ${repository}` : ""}`;
  /** Crates by the text that belongs to them. @type {Map<string, string[]>} */
  const own = new Map();
  for (const crate of all) {
    const files = texts(crate, isApache(crate) ? /^notice/i : /^((un)?licen[cs]e|copying|copyright|notice)/i);
    const found = files.length > 0 || isApache(crate) ? files : heading(crate);
    if (found.length === 0 && !isApache(crate)) {
      throw new Error(`${crate.name} (${crate.license}) has no text of its licence, which has to be passed on`);
    }
    const text = found.join("\n\n");
    if (text) own.set(text, [...(own.get(text) ?? []), named(crate)]);
  }
  const sections = [
    ["Bivalent, by the MIT License or the Apache License 2.0, at your choice", read("LICENSE-MIT")],
    [
      "By the Apache License 2.0, whose text stands at the end",
      [...all.filter(isApache).map(named), "Rust's standard library  https://thanks.rust-lang.org"].join("\n"),
    ],
    ...[...own, ...(commandTarget ? [] : await packages())].map(([text, names]) => [names.join("\n"), text]),
    ["The tables of characters in Rust's standard library", unicode()],
    ["The letters of pictures in pixels, a part of Noto Sans CJK SC", read("src/raster/font/OFL.txt")],
    ["The font of the page, a subset of Inter", read("www/font/OFL.txt")],
    ...(commandTarget ? [] : [["The scripts, styles and icons of the manual", read("www/manual/licenses.txt")]]),
    ["The Apache License 2.0", read("LICENSE-APACHE")],
  ];
  const line = "=".repeat(80);
  return sections.map(([title, text]) => `${line}\n${title}\n${line}\n\n${text}\n`).join("\n");
}

writeFileSync(file, await licenses());
