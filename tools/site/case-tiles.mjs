// @ts-check
// The list of cases, their addresses, and their tiles on the home page and the page of all cases.

import { readFileSync } from "node:fs";

/**
 * @typedef {"en" | "zh-Hans"} Language
 * @typedef {Record<Language, string>} Text
 * @typedef {{ system: string, line: string, docs: string, note: Text }} RealCode
 * @typedef {{ label: Text, markdown: Text }} Objection
 * @typedef {{ name: string, code: RealCode | null, objection: Objection | null }} Fix
 * @typedef {{
 *   name: string, title: Text, symptom: Text, home: boolean, gallery: boolean, editor: Text, fixes: Fix[],
 * }} Case
 * @typedef {{ title: Text, cases: Case[] }} Group
 */

/** @type {Language[]} */
export const LANGUAGES = ["en", "zh-Hans"];
export const THEMES = ["light", "dark"];

/**
 * Reads the list that the build derives from the cases' catalog.toml files.
 * @param {string} lessons the folder of the compiled lessons
 * @returns {Group[]}
 */
export const readGroups = (lessons) => JSON.parse(readFileSync(`${lessons}/cases.json`, "utf8"));

/** @param {string} text */
export const escape = (text) => text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * Returns the file of a case's page. `case_address` in src/page/gallery/results.rs must agree.
 * @param {string} name
 * @param {Language} language
 */
export const pageFile = (name, language) => (language === "en" ? `${name}.html` : `${name}.${language}.html`);

/**
 * @param {string} name
 * @param {string} theme
 */
export const pictureFile = (name, theme) => `tiles/${name}.${theme}.svg`;

/**
 * Returns a case's tile as HTML.
 * @param {Case} one
 * @param {Language} language
 * @param {string} folder the address of the cases' pages, relative to the tile's page
 */
export function tile({ name, title, symptom }, language, folder = "") {
  const pictures = THEMES.map((theme) => `<img class="${theme}" loading="lazy" alt="" src="${folder}${pictureFile(name, theme)}">`);
  const words = `<b>${escape(title[language])}</b> <small>${escape(symptom[language])}</small>`;
  return `<a lang="${language}" href="${folder}${pageFile(name, language)}">${pictures.join("")}${words}</a>`;
}

/** @param {Group[]} groups */
const homeCases = (groups) => groups.flatMap((group) => group.cases).filter(({ home }) => home);

/**
 * Returns the home page's tiles in both languages, as HTML.
 * @param {Group[]} groups
 */
export const homeTiles = (groups) => homeCases(groups).flatMap((one) => LANGUAGES.map((language) => tile(one, language, "cases/"))).join("");

/**
 * Returns the paths of their pictures.
 * @param {Group[]} groups
 */
export const homePictures = (groups) => homeCases(groups).flatMap(({ name }) => THEMES.map((theme) => `cases/${pictureFile(name, theme)}`));
