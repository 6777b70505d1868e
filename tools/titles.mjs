// @ts-check
// Makes the table from which www/language.js names an algorithm or a lesson before the program has loaded.

import { existsSync, readdirSync, readFileSync } from "node:fs";

const ALGORITHMS = "target/lessons/titles.json";
const LESSONS = "www/lessons";

/**
 * Returns an HTML data block with the English and Chinese titles, by `NAME` for an algorithm and by
 * `lesson=NAME` for a lesson.
 * @returns {string}
 */
export function titlesBlock() {
  // `make play` builds the lessons in the background.
  /** @type {Record<string, (string | undefined)[]>} */
  const titles = existsSync(ALGORITHMS) ? JSON.parse(readFileSync(ALGORITHMS, "utf8")) : {};
  for (const entry of readdirSync(LESSONS, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
    const source = (/** @type {string} */ language) => readFileSync(`${LESSONS}/${entry.name}/${language}.md`, "utf8");
    titles[`lesson=${entry.name}`] = ["en", "zh-Hans"].map((language) => /^title: *(.+)$/m.exec(source(language))?.[1]);
  }
  return `<script type="application/json" id="titles">${JSON.stringify(titles).replaceAll("<", "\\u003c")}</script>`;
}
