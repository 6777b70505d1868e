// Prints a summary of the sizes in a built folder. It has no Brotli sizes, which would take minutes.
//
//   node tools/build/sizes.mjs [dist]

import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzipSync } from "node:zlib";

/** Bytes as a host sends them: compressed as well as brotli can. */
export async function compress(bytes) {
  const { BROTLI_PARAM_QUALITY, BROTLI_PARAM_SIZE_HINT } = constants;
  const params = { [BROTLI_PARAM_QUALITY]: 11, [BROTLI_PARAM_SIZE_HINT]: bytes.length };
  return promisify(brotliCompress)(bytes, { params });
}

/** Returns the row of the summary that a file is counted in. */
function group(path) {
  if (path.includes(sep)) return `${path.split(sep)[0]}/`;
  if (path === "bivalent.html") return path;
  return path.endsWith(".wasm") ? path.replace(/-\w+\.wasm$/, ".wasm") : "other files";
}

function main(folder) {
  const paths = readdirSync(folder, { recursive: true })
    .filter((path) => statSync(join(folder, path)).isFile() && !/\.(br|gz)$/.test(path));
  const sizes = new Map(paths.map((path) => {
    const bytes = readFileSync(join(folder, path));
    return [path, [bytes.length, gzipSync(bytes).length]];
  }));
  const print = (name, cells) => console.log(name.padEnd(12) + cells.map((cell) => cell.padStart(10)).join(""));
  const row = (name, files) => {
    const kilobytes = (column) => files.reduce((sum, path) => sum + sizes.get(path)[column], 0) / 1000;
    print(name, [files.length, kilobytes(0), kilobytes(1)].map((cell) => cell.toFixed(0)));
  };
  const isProgram = (name) => name.endsWith(".wasm");
  const names = [...new Set(paths.map(group))].sort((a, b) => isProgram(b) - isProgram(a) || a.localeCompare(b));
  print("", ["files", "kB", "gzip kB"]);
  for (const name of names) row(name, paths.filter((path) => group(path) === name));
  row("total", paths);
}

if (import.meta.main) {
  main(process.argv[2] ?? "dist");
}
