// @ts-check
// Called by tools/build/staged.sh for `make play`: writes the catalog, the lessons and the search index with the
// engine that has just been built. `bivalent lessons` writes the same files, but takes minutes to compile.
//
//   node tools/site/catalog.mjs FOLDER    the folder with the engine; the files go to FOLDER/lessons/

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { LANGUAGES } from "./case-tiles.mjs";

const LESSONS = "www/lessons";

/**
 * Reads a text file without its byte order mark.
 * @param {string} path
 */
const readText = (path) => new TextDecoder().decode(readFileSync(path));

/** Returns the sources of each lesson by its name. */
function readLessons() {
  const folders = readdirSync(LESSONS, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const sources = (/** @type {string} */ name) => LANGUAGES.map((language) => readText(`${LESSONS}/${name}/${language}.md`));
  return Object.fromEntries(folders.map(({ name }) => [name, sources(name)]));
}

const [folder] = process.argv.slice(2);
if (!folder) throw new Error("node tools/site/catalog.mjs FOLDER");

const engine = await import(pathToFileURL(resolve(folder, "engine.js")).href);
engine.initSync({ module: readFileSync(join(folder, "engine_bg.wasm")) });
/** @type {Map<string, Uint8Array>} */
const files = engine.dataFiles(JSON.stringify(readLessons()), readText("docs/glossary.md"));

mkdirSync(join(folder, "lessons"), { recursive: true });
for (const [name, bytes] of files) writeFileSync(join(folder, "lessons", name), bytes);
