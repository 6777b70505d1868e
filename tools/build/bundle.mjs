// Runs after each build (tools/build/staged.sh), in the folder that is about to become dist/: bundles each
// program with its glue and its script, names every file by its contents, and puts the scripts into the
// page. A page therefore never runs files of two versions: their names differ.

import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join, relative, resolve } from "node:path";
import { build } from "esbuild";
import { homePictures, homeTiles, readGroups } from "../site/case-tiles.mjs";
import { lower } from "./css.mjs";
import { pageStyle } from "../site/header.mjs";
import { openingImages } from "../site/opening.mjs";
import { titlesBlock } from "../site/titles.mjs";
import { shrink } from "./wasm.mjs";

const folder = resolve(process.env.TRUNK_STAGING_DIR);
const lessons = join(folder, "lessons");
const cases = readGroups(lessons);
const isRelease = process.env.TRUNK_PROFILE === "release";
// Set by tools/play/play.mjs.
const isPlay = !isRelease && process.env.BIVALENT_PLAY === "1";

const fingerprint = (content) => hash("sha256", content).slice(0, 8).toUpperCase();
const integrity = (name) => `sha256-${hash("sha256", readFileSync(join(folder, name)), "base64")}`;

/** Bundles a script, and gives the name of the file that came of it. */
async function bundle(name, source, { define = {}, hashed = true, ...options } = {}) {
  const constants = Object.fromEntries(Object.entries(define).map(([key, value]) => [key, JSON.stringify(value)]));
  // A classic script has no `import.meta`. In a worker, its address is the location.
  if (options.format === "iife") constants["import.meta.url"] = "location.href";

  const { metafile } = await build({
    entryPoints: { [name]: source },
    outdir: folder,
    entryNames: hashed ? "[name]-[hash]" : "[name]",
    bundle: true,
    format: "esm",
    target: "es2022",
    minify: isRelease,
    define: constants,
    metafile: true,
    logLevel: "warning",
    ...options,
  });
  return basename(Object.keys(metafile.outputs)[0]);
}

/**
 * Writes the style sheet, and returns its file name.
 * @param {string} source
 * @param {string} stem
 */
function style(source, stem = "style") {
  const css = lower(source, { minify: isRelease });
  const name = `${stem}-${fingerprint(css)}.css`;
  writeFileSync(join(folder, name), css);
  return name;
}

/**
 * Writes an image of the home page's opening run, and returns its file name.
 * @param {string} svg
 */
function saveOpening(svg) {
  const name = `opening-${fingerprint(svg)}.svg`;
  writeFileSync(join(folder, name), svg);
  return name;
}

/** Bundles a program that Trunk and wasm-bindgen have left in the folder with the script that starts it. */
async function program(name, source, define, format = "esm") {
  const left = readdirSync(folder);
  const find = (end) => join(folder, left.find((file) => new RegExp(`^${name}(-[0-9a-f]+)?${end}$`).test(file)));
  const [glue, linked] = [find("\\.js"), find("_bg\\.wasm")];
  const module = isRelease ? await shrink(readFileSync(linked)) : readFileSync(linked);
  const bytes = module.length;
  const stem = name.replace("_", "-");
  const wasm = `${stem}-${fingerprint(module)}.wasm`;
  writeFileSync(join(folder, wasm), module);
  rmSync(linked);
  const script = await bundle(stem, source, { define: { ...define, PROGRAM: wasm }, alias: { program: glue }, format });
  rmSync(glue);
  return { script, wasm, bytes };
}

/** Writes the HTML file that starts the program `name`. */
async function page(file, template, name) {
  const isEmbed = name === "frame";
  const sheet = isEmbed ? style("www/style/index-embed.css", "frame") : style("www/style/index.css");
  const define = { ...start, IS_EMBED: isEmbed, PROGRAM: await program(name, "www/program.js") };
  const script = await bundle(`${name}-boot`, "www/boot.js", { define });
  const head = [
    `<link rel="stylesheet" href="${sheet}" integrity="${integrity(sheet)}">`,
    // Its name stays, so that an old page whose other files are gone still finds it.
    '<script defer src="guard.js"></script>',
    `<script type="module" src="${script}" integrity="${integrity(script)}"></script>`,
  ];
  writeFileSync(join(folder, file), template.replace(/<link rel="stylesheet"[^>]*>/, head.join("")));
}

/**
 * Writes a page that embed.js opens in a frame, and that has nothing but the script www/NAME.js.
 * @param {string} name
 * @param {string} directives what its content security policy allows; `SCRIPT` stands for that script
 * @param {object} options
 */
async function scriptPage(name, directives, options) {
  const script = await bundle(name, `www/${name}.js`, options);
  const policy = `default-src 'none'; ${directives.replace("SCRIPT", `'${integrity(script)}'`)}; base-uri 'none'; form-action 'none'`;
  const lines = [
    '<!doctype html><meta charset="utf-8"><meta name="robots" content="noindex">',
    `<meta http-equiv="Content-Security-Policy" content="${policy}">`,
    `<title>Bivalent</title><script type="module" src="${script}" integrity="${integrity(script)}"></script>`,
  ];
  writeFileSync(join(folder, `${name}.html`), `${lines.join("\n")}\n`);
}

let template = readFileSync(join(folder, "index.html"), "utf8");
if (isRelease) {
  // The tags of the page's own link preview.
  const tags = join(folder, "previews", "first.html");
  template = template.replace("<!-- first.html -->", () => readFileSync(tags, "utf8").trim());
  rmSync(tags);
}
// `make play` does not wait for the command, which exports the animation.
if (!isPlay) template = template.replace("<!-- opening.svg -->", () => openingImages(saveOpening));
writeFileSync(join(folder, "post", "post.css"), pageStyle("www/post/post.css"));
await bundle("guard", "www/guard.js", { format: "iife", hashed: false });
let raster = "";
// tools/play/play.mjs builds this one later.
if (isPlay) raster = "./raster/raster.js";
if (isRelease && !process.env.BIVALENT_DRAFT) raster = `./${(await program("raster", "www/raster.js")).script}`;
// bivalent.html starts it as a classic worker.
const engine = await program("engine", "www/engine.js", { RASTER: raster }, "iife");
// A development build has only the small engines that it asks for; see tools/build/programs.sh.
const small = {};
for (const file of readdirSync(folder).sort()) {
  const name = /^engine_([a-z]+)_bg\.wasm$/.exec(file)?.[1];
  if (name) small[name] = await program(`engine_${name}`, "www/engine.js", { RASTER: "" });
}
const table = Object.keys(small).length > 0 ? JSON.parse(readFileSync(join(lessons, "engines.json"), "utf8")) : null;
// Every change is a new version: what is kept offline of the old one must not be written over.
const sources = execFileSync(process.execPath, ["tools/build/inputs.mjs", "sources"], { encoding: "utf8" });
const version = sources.slice(0, 12);
const editor = await bundle("editor", "www/editor.js");
const player = ["film.js", "figure/viewport.js", "figure/touch.js", "figure/code.js", "figure/player.js", "figure/page.js"].map((name) => readFileSync(`src/playground/export/${name}`, "utf8"));
const preview = await bundle("preview", "www/preview.js", { banner: { js: player.join("") } });
// The page around the player supplies the drawing, which therefore may not name any other script.
await scriptPage("player", "script-src SCRIPT", { banner: { js: player.join("") } });
await scriptPage("recorder", "script-src 'self' 'wasm-unsafe-eval'; worker-src 'self'; connect-src 'self'", { define: { ENGINE: engine } });
// A development build has the JSON translator inside the page; see src/web/json.rs.
const json = isRelease ? (await program("json", "www/program.js")).script : "";
const programs = { ENGINE: engine, SMALL_PROGRAMS: small, ENGINE_TABLE: table, JSON_PROGRAM: json, RASTER: raster };
const start = { ...programs, EDITOR: editor, PREVIEW: preview, PAGE_VERSION: version, DEVELOPMENT: !isRelease, PLAY: isPlay };
const withoutHome = template.replace(/<!-- home -->[^]*<!-- \/home -->/, "");
// Its address cannot tell a page that it is the embed, because some hosts drop ".html".
await page("embed.html", withoutHome.replace("<html ", "<html data-embed "), "frame");
await page("index.html", template.replace("<!-- titles.json -->", () => titlesBlock(lessons)).replace("<!-- cases.json -->", () => homeTiles(cases)), "page");

if (isRelease) await keepOffline();
// A service worker that an earlier visit left would go on showing what it keeps.
else writeFileSync(join(folder, "sw.js"), "skipWaiting(); registration.unregister();\n");

/** Writes the service worker, which keeps all that the page itself needs. */
async function keepOffline() {
  // The PNG renderer and the manual are large and seldom needed, previews are for programs that follow links, and
  // posts and embeds for other people's pages. The full engine stands in for the small ones.
  const others = /^(embed\.(js|html)|engine-[a-z]+-.*|frame-.*|(player|recorder)[-.].*|raster-.*|(previews|post|cases|manual)\/.*|lessons\/cases\.json)$/;
  // Of the cases, only the home page's pictures are kept, and the page that stands in for the others.
  const ofCases = ["cases/offline.html", "cases/cases.css", ...homePictures(cases)];
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => relative(folder, join(entry.parentPath, entry.name)).replaceAll("\\", "/"))
    .filter((name) => !others.test(name) || ofCases.includes(name))
    .sort()
    .map((name) => [name === "index.html" ? "./" : name, integrity(name)]);
  await bundle("sw", "www/sw.js", { hashed: false, define: { BUILD: { version, files } } });
}
