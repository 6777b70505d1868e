// @ts-check
// Makes the table from which www/language.js names an algorithm or a lesson before the program has loaded.

import { readdirSync, readFileSync } from "node:fs";

const LESSONS = "www/lessons";

/**
 * Returns an HTML data block with the English and Chinese titles, by `NAME` for an algorithm and by
 * `lesson=NAME` for a lesson.
 * @param {string} lessons the folder of the compiled lessons
 * @returns {string}
 */
export function titlesBlock(lessons) {
  /** @type {Record<string, (string | undefined)[]>} */
  const titles = JSON.parse(readFileSync(`${lessons}/titles.json`, "utf8"));
  for (const entry of readdirSync(LESSONS, { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
    const source = (/** @type {string} */ language) => readFileSync(`${LESSONS}/${entry.name}/${language}.md`, "utf8");
    titles[`lesson=${entry.name}`] = ["en", "zh-Hans"].map((language) => /^title: *(.+)$/m.exec(source(language))?.[1]);
  }
  return `<script type="application/json" id="titles">${JSON.stringify(titles).replaceAll("<", "\\u003c")}</script>`;
}
