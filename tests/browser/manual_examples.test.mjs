// @ts-check
// Runs the `console` examples of the READMEs and the manual, and compares their output. It needs no browser.

import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { globSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { commandPath } from "../../tools/build/command.mjs";

const repository = new URL("../../", import.meta.url);
const read = (/** @type {string} */ path) => readFileSync(new URL(path, repository), "utf8");

/**
 * Returns the contents of a page's fenced blocks in this language.
 * @param {string} page
 * @param {string} language
 */
const blocks = (page, language) => [...page.matchAll(new RegExp(`^(\`{3,})${language}\n([^]*?)^\\1$`, "gm"))].map(([, , text]) => text);

/**
 * The files that examples read. Each is made from its page, as the page tells the reader to.
 * @type {Record<string, (page: string) => string>}
 */
const INPUTS = {
  "answers.csv": () => read("tests/browser/manual/answers.csv"),
  "commit.py": (page) => blocks(page, "python")[0],
  "coupon.py": (page) => blocks(page, "python")[0],
  "history.edn": (page) => blocks(page, "text")[0],
  "majority.py": (page) => INPUTS["reliable.py"](page).replace("len(votes) == n", "len(votes) >= majority").replace("setting = 0", "setting = 1"),
  "post.md": (page) => blocks(page, "markdown")[0],
  "reliable.py": (page) => blocks(page, "python").join(""),
  "table.txt": (page) => blocks(page, "text").find((text) => text.startsWith("S1:")) ?? "",
};

/**
 * Returns a pattern for the whole output. A line `…` stands for any lines, and `…` within a line for any part of it.
 * @param {string[]} lines
 */
function outputPattern(lines) {
  const patterns = lines.map((line) => (line === "…" ? "(?:.*\n)+" : `${RegExp.escape(line).replaceAll("…", ".*")}\n`));
  return new RegExp(`^${patterns.join("")}$`);
}

const docs = globSync("docs/**/*.md", { cwd: repository });

for (const path of ["README.md", "README.zh-Hans.md", ...docs]) {
  const page = read(path);
  for (const example of blocks(page, "console")) {
    const [prompt, ...output] = example.trimEnd().split("\n");

    test(`${path} shows the output of ${prompt}`, () => {
      using folder = mkdtempDisposableSync(join(tmpdir(), "bivalent-"));

      const words = prompt.replace("$ bivalent ", "").replaceAll("'", "").split(" ");
      for (const name of words.filter((word) => word in INPUTS)) writeFileSync(join(folder.path, name), INPUTS[name](page));

      // These searches end by themselves, but a slow machine could reach the default time limit first.
      const isAutomaticSearch = words[0] === "explore" && !words.includes("--timeouts");
      if (isAutomaticSearch) words.push("--seconds", "600");

      const { stdout, stderr } = spawnSync(resolve(commandPath()), words, { cwd: folder.path, encoding: "utf8" });
      assert.match(stdout, outputPattern(output), stdout + stderr);
    });
  }
}
