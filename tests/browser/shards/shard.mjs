// Runs a third of the test files of the parent folder in one process. They then share their browsers and the pool of
// profiles, which saves several seconds for each file.

import { globSync } from "node:fs";
import { test } from "node:test";
import { isDraft } from "../support/support.mjs";

const folder = new URL("..", import.meta.url);

/** The files that need all engines or another browser, or that load the page many times. */
const NOT_IN_DRAFT = ["engines", "loading", "offline", "package", "single_file", "site", "sizes", "webkit"].map((name) => `${name}.test.mjs`);

/** Registers the tests of every third file, starting with the file at index `first`. */
export function importShard(first) {
  const all = globSync("*.test.mjs", { cwd: folder }).sort();
  const files = isDraft ? all.filter((name) => !NOT_IN_DRAFT.includes(name)) : all;
  const imports = Promise.all(files.filter((_, index) => index % 3 === first).map((name) => import(new URL(name, folder))));
  // Node runs the hook that closes the browsers once, as soon as no test is left. Without this test, that could be
  // right after the skipped tests of the first file, and the browsers of the other files would keep the process alive.
  test("the test files load", () => imports);
  return imports;
}
