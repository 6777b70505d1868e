// @ts-check
// Called by tools/site/manual.sh: runs mdBook, and connects its pages to the app.
//
//   node tools/site/manual.mjs FOLDER    the folder with book.toml

import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { header, pageStyle } from "./header.mjs";

const [book] = process.argv.slice(2);
if (!book) throw new Error("node tools/site/manual.mjs FOLDER");

/** The folder of the Chinese pages. */
const CHINESE = "zh-Hans/";
/** The texts of mdBook's template that a Chinese page replaces. */
const CHINESE_TEXTS = { "Bivalent manual": "Bivalent 手册", "Search this book ...": "搜索手册…" };
/** The bar with mdBook's buttons, which is all that precedes its search field. */
const MENU_BAR = /<div id="mdbook-menu-bar" [^]*?(?=<div id="mdbook-search-wrapper")/;
/** The inline styles of mdBook's template and of its search. */
const STYLES = ["clear: both", "position: absolute; opacity: 0;"];
/** Code that consists of an address in the app. */
const ADDRESS = /<code>((?:#v1z?\/|\?[a-z]+=)[^\s<]+)\n?<\/code>/g;
/** Text about getting the app, which a reader of the site has already. */
const ONLY_IN_REPOSITORY = /<!-- only in the repository -->[^]*?<!-- end of the repository's part -->/g;
/** The parts of an address that the reader has to fill in. */
const PLACEHOLDER = /\.\.\.|…|[/=][A-Z]{4,}(?:$|&)/;

/**
 * Rewrites the pages with this extension below `folder`, except the figures' players.
 * @param {string} folder
 * @param {string} extension
 * @param {(text: string, name: string) => string} change
 */
function rewrite(folder, extension, change) {
  for (const name of globSync(`**/*${extension}`, { cwd: folder })) {
    if (name.includes("figures/")) continue;
    writeFileSync(join(folder, name), change(readFileSync(join(folder, name), "utf8"), name));
  }
}

/**
 * Redirects the links from and to the pages that the book has elsewhere than the repository.
 * @param {string} markdown
 */
const relink = (markdown) =>
  markdown
    // In the book, the sidebar is the table of contents.
    .replace(/\[([^\]]+)\]\(SUMMARY\.md\)/g, "$1")
    // The book has no source code, so it shows the path of a file instead of a link to it.
    .replace(/\[[^\]]+\]\((?:\.\.\/)+(src\/[^)]+)\)/g, "`$1`")
    .replaceAll("](../SUMMARY.md", "](../index.md")
    .replace(/(?<=\]\((?:\.\.\/)*)\.\.\/embed\/README\.md/g, "element.md")
    .replace(/(?<=\]\((?:\.\.\/)*)\.\.\/CHANGELOG\.md/g, "changelog.md")
    .replace(/(?<=\]\((?:\.\.\/)*)\.\.\/CONTRIBUTING\.md/g, "contributing.md")
    .replace(/(?<=\]\()(?:\.\.\/)?docs\//g, "")
    .replaceAll("](../README.md", "](../index.md");

/**
 * Returns the address of the same page in the other language, or else of that language's introduction.
 * @param {string} name
 */
function translation(name) {
  if (name.startsWith(CHINESE)) return `../${name.slice(CHINESE.length)}`;
  return CHINESE + (existsSync(join(book, "book", CHINESE, name)) ? name : "index.html");
}

/**
 * Gives a page the site's header, and moves mdBook's buttons above the sidebar.
 * @param {string} html
 * @param {string} name
 */
function withHeader(html, name) {
  const bar = MENU_BAR.exec(html)?.[0];
  // The table of contents is shown within other pages.
  if (!bar) return html;

  const isChinese = name.startsWith(CHINESE);
  const [root, search] = isChinese ? ["../../", "搜索手册"] : ["../", "Search the manual"];
  const top = header({ language: isChinese ? "zh-Hans" : "en", translation: translation(name), root, current: "manual" });
  const labelledBar = bar.replace(/ aria-label="Toggle Searchbar"([^]*?)<\/button>/, `$1${search}</button>`);
  return html
    .replace(bar, "")
    .replace("</head>", `<script src="${root}header.js"></script>$&`)
    .replace("<body>", `$&${top}`)
    .replace('<nav id="mdbook-sidebar"', `${labelledBar}$&`);
}

/**
 * Returns a Content Security Policy that allows only this site and the inline code of `html`.
 * @param {string} html
 */
function policy(html) {
  const hashes = (/** @type {string[]} */ texts) =>
    texts.map((text) => ` 'sha256-${hash("sha256", text, "base64")}'`).join("");
  const scripts = [...html.matchAll(/<script>([^]*?)<\/script>/g)].map(([, code]) => code);
  return [
    "default-src 'none'",
    `script-src 'self'${hashes(scripts)}`,
    `style-src 'self' 'unsafe-hashes'${hashes(STYLES)}`,
    "img-src 'self' data:; font-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'",
  ].join("; ");
}

/**
 * Gives a page its language, its policy, its header and links to the app.
 * @param {string} html
 * @param {string} name
 */
function complete(html, name) {
  const isChinese = name.startsWith(CHINESE);
  const [language, app] = isChinese ? ["zh-Hans", "../../"] : ["en", "../"];
  const link = (/** @type {string} */ code, /** @type {string} */ address) => {
    const href = language === "en" ? address : `?lang=${language}${address.replace(/^\?/, "&amp;")}`;
    return PLACEHOLDER.test(address) ? code : `<code><a class="example" href="${app}${href}" target="_blank">${address}</a></code>`;
  };
  const texts = isChinese ? Object.entries(CHINESE_TEXTS) : [];
  return texts
    .reduce((page, [english, chinese]) => page.replaceAll(english, chinese), withHeader(html, name))
    .replace('<html lang="en"', `<html lang="${language}"`)
    .replace('<meta charset="UTF-8">', `$&<meta http-equiv="Content-Security-Policy" content="${policy(html)}">`)
    .replaceAll('rel="next prefetch"', 'rel="next"')
    // A query in the address must wait for the Chinese search in manual.js.
    .replace(/<script(?= src="[./]*searcher-)/, "$& defer")
    .replace(ADDRESS, link);
}

writeFileSync(join(book, "manual.css"), pageStyle("www/manual/manual.css"));
rewrite(join(book, "src"), ".md", (markdown) => relink(markdown.replace(ONLY_IN_REPOSITORY, "")));
execFileSync("mdbook", ["build", book], { stdio: "inherit", env: { ...process.env, MDBOOK_LOG: "warn" } });
rewrite(join(book, "book"), ".html", complete);
