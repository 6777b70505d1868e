// Runs half of the test files of the parent folder in one process. They then share their browsers and the pool of
// profiles, which saves several seconds for each file.

import { readdirSync } from "node:fs";

const folder = new URL("..", import.meta.url);

/** Registers the tests of every second file, starting with the file at index `first`. */
export function importShard(first) {
  const files = readdirSync(folder).filter((name) => name.endsWith(".test.mjs")).sort();
  return Promise.all(files.filter((_, index) => index % 2 === first).map((name) => import(new URL(name, folder))));
}
