// Prints a summary of the sizes in a built folder. Compressed sizes come from the files of tools/compressed.mjs.
//
//   node tools/sizes.mjs [dist]

import { readdirSync, statSync } from "node:fs";
import { join, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { brotliCompress, constants } from "node:zlib";

/** Bytes as a host sends them: compressed as well as brotli can. */
export async function compress(bytes) {
  const { BROTLI_PARAM_QUALITY, BROTLI_PARAM_SIZE_HINT } = constants;
  const params = { [BROTLI_PARAM_QUALITY]: 11, [BROTLI_PARAM_SIZE_HINT]: bytes.length };
  return promisify(brotliCompress)(bytes, { params });
}

/** Returns the row of the summary that a file is counted in. */
function group(path) {
  if (path.includes(sep)) return `${path.split(sep)[0]}/`;
  return path.endsWith(".wasm") ? path.replace(/-\w+\.wasm$/, ".wasm") : "other files";
}

function main(folder) {
  const size = (path) => statSync(join(folder, path), { throwIfNoEntry: false })?.size;
  const paths = readdirSync(folder, { recursive: true })
    .filter((path) => statSync(join(folder, path)).isFile() && !/\.(br|gz)$/.test(path));
  const print = (name, cells) => console.log(name.padEnd(12) + cells.map((cell) => cell.padStart(10)).join(""));
  const row = (name, files) => {
    // A file without a compressed copy is sent as it is.
    const bytes = (suffix) => files.reduce((sum, path) => sum + (size(path + suffix) ?? size(path)), 0);
    print(name, [String(files.length), ...["", ".gz", ".br"].map((suffix) => (bytes(suffix) / 1000).toFixed(0))]);
  };
  const isProgram = (name) => name.endsWith(".wasm");
  const names = [...new Set(paths.map(group))].sort((a, b) => isProgram(b) - isProgram(a) || a.localeCompare(b));
  print("", ["files", "kB", "gzip kB", "brotli kB"]);
  for (const name of names) row(name, paths.filter((path) => group(path) === name));
  row("total", paths);
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  main(process.argv[2] ?? "dist");
}
