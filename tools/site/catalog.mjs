// @ts-check
// Called by tools/build/staged.sh for `make play`: writes the catalog, the lessons and the search index with the
// engine that has just been built. `bivalent lessons` writes the same files, but takes minutes to compile.
//
//   node tools/site/catalog.mjs FOLDER    the folder with the engine; the files go to FOLDER/lessons/

import { hash } from "node:crypto";
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { LANGUAGES } from "./case-tiles.mjs";

const LESSONS = "www/lessons";

/** The files of the last run, and the hashes of its inputs. Most edits change neither the engine nor a lesson. */
const SAVED = "target/catalog";
const SAVED_FILES = `${SAVED}/lessons`;
const SAVED_INPUTS = `${SAVED}/inputs`;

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

const module = readFileSync(join(folder, "engine_bg.wasm"));
const lessons = JSON.stringify(readLessons());
const glossary = readText("docs/glossary.md");
const inputs = [module, lessons, glossary].map((input) => hash("sha256", input)).join("\n");

const isCurrent = existsSync(SAVED_INPUTS) && readText(SAVED_INPUTS) === inputs;
if (!isCurrent) {
  const engine = await import(pathToFileURL(resolve(folder, "engine.js")).href);
  engine.initSync({ module });
  /** @type {Map<string, Uint8Array>} */
  const files = engine.dataFiles(lessons, glossary);

  rmSync(SAVED, { recursive: true, force: true });
  mkdirSync(SAVED_FILES, { recursive: true });
  for (const [name, bytes] of files) writeFileSync(join(SAVED_FILES, name), bytes);
  // It comes last, so that an interrupted run is repeated.
  writeFileSync(SAVED_INPUTS, inputs);
}
cpSync(SAVED_FILES, join(folder, "lessons"), { recursive: true });
