// @ts-check
// Writes each file of a folder compressed beside itself, as NAME.br and NAME.gz, for hosts that send such files
// instead of compressing anew for every visitor; docs/publishing.md says how they are told. The same file gives the same bytes.
//
//   node tools/compressed.mjs FOLDER

import { readdirSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { compress } from "./build/sizes.mjs";

/** Pictures in pixels are compressed already. */
const KINDS = new Set([".bin", ".css", ".html", ".js", ".json", ".svg", ".txt", ".wasm", ".webmanifest"]);
/** The least that it saves, in bytes: what fits into one packet all the same is not worth a file. */
const LEAST = 2000;

/** @param {string} path */
async function write(path) {
  const bytes = await readFile(path);
  if (bytes.length < LEAST) return;
  const packed = { br: await compress(bytes), gz: await promisify(gzip)(bytes, { level: 9 }) };
  // Node writes the system into this field of the header.
  packed.gz[9] = 255;
  for (const [end, content] of Object.entries(packed)) {
    if (bytes.length - content.length >= LEAST) await writeFile(`${path}.${end}`, content);
  }
}

const [folder] = process.argv.slice(2);
if (!folder) throw new Error("node tools/compressed.mjs FOLDER");
const files = readdirSync(folder, { recursive: true, withFileTypes: true });
const paths = files.filter((file) => file.isFile() && KINDS.has(extname(file.name)));
await Promise.all(paths.map((file) => write(join(file.parentPath, file.name))));
