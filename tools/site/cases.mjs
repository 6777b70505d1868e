// @ts-check
// Builds the pages of the cases into target/cases/: `bivalent markdown` makes each article and its figure, and this script adds
// the page around it. It skips the figures of folders that have not changed.
//
//   node tools/site/cases.mjs [--home] [--previews] [--lessons FOLDER]
//
// --home builds only the cases of the home page, and --previews adds the images of link previews. FOLDER has the compiled lessons.

import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { parseArgs, promisify } from "node:util";
import { LANGUAGES, THEMES, escape, pageFile, pictureFile, readGroups, tile } from "./case-tiles.mjs";
import { commandPath } from "../build/command.mjs";
import { header, pageStyle } from "./header.mjs";

/** @import { Case, Fix, Language, Objection, RealCode } from "./case-tiles.mjs" */

const SOURCES = "src/protocols/cases";
const ARTICLES = "target/case-articles";
const OBJECTIONS = "target/case-objections";
const FOLDER = "target/cases";
const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'";
const TEXTS = {
  en: {
    index: "./",
    manual: "../manual/cases.html",
    locale: "en_US",
    cases: "Cases",
    lead: "Watch a failure, and pick a fix. The model checker judges it.",
    write: "Write your own case",
    all: "All cases",
    edit: "Edit this case",
    realCode: "In {system}. The tick is about the model, and does not cover this line.",
    attack: "Attack this fix",
    next: "Next: ",
  },
  "zh-Hans": {
    index: "zh-Hans.html",
    manual: "../manual/zh-Hans/cases.html",
    locale: "zh_CN",
    cases: "案例",
    lead: "先看故障如何发生，再选一种修复，由模型检测器判断它是否有效。",
    write: "编写自己的案例",
    all: "全部案例",
    edit: "编辑这个案例",
    realCode: "{system} 中的写法。检测的对象是模型，不包括这一行。",
    attack: "挑战这种修复",
    next: "下一个：",
  },
};

const { values: flags } = parseArgs({
  options: { home: { type: "boolean" }, previews: { type: "boolean" }, lessons: { type: "string", default: "target/lessons" } },
});
const { BIVALENT_HOST } = process.env;
const base = BIVALENT_HOST ? `${BIVALENT_HOST.replace(/\/$/, "")}/cases/` : "";

/** @param {string[]} command */
const bivalent = (...command) => promisify(execFile)(commandPath(), command);

/**
 * @param {string} name
 * @param {Language} language
 */
const previewFile = (name, language) => `previews/${name}.${language}.png`;

/**
 * Returns a Markdown file of a case as HTML, and copies its figures. They are made again if the case's folder has changed.
 * @param {string} name
 * @param {string} file
 * @param {Language} language
 */
async function convert(name, file, language) {
  const [source, out] = [`${SOURCES}/${name}`, `${ARTICLES}/${name}`];
  const path = `${out}/${basename(file, ".md")}.html`;
  const made = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const isCurrent = readdirSync(source).every((input) => statSync(`${source}/${input}`).mtimeMs < made);
  if (!isCurrent) {
    const addresses = ["--home", "../", "--figures-url", "figures/"];
    const { stderr } = await bivalent("markdown", file, "--out", out, "--lang", language, ...addresses, "--no-script", "--html", "--force");
    process.stderr.write(stderr);
  }

  const article = readFileSync(path, "utf8");
  for (const [figure] of article.matchAll(/figures\/[\w.-]+/g)) cpSync(`${out}/${figure}`, `${FOLDER}/${figure}`);
  return article.replace("<bivalent-run ", "<bivalent-run autoplay ");
}

/**
 * Returns a whole page. Its texts are HTML.
 * @param {object} page
 * @param {Language} page.language
 * @param {string} page.title
 * @param {string} [page.heading] replaces the title on the page itself
 * @param {string} page.description
 * @param {string} page.content
 * @param {string} [page.name] the case that the page is about
 * @param {string} [page.image] the image of its link preview
 * @param {"cases"} [page.current] the header's current tab
 * @param {string} [page.share] the address to which the header's *Share* leads
 */
function html({ language, title, heading = title, description, content, name, image, current, share }) {
  const other = language === "en" ? "zh-Hans" : "en";
  const translation = name ? pageFile(name, other) : TEXTS[other].index;
  const { locale } = TEXTS[language];
  const optional = [
    image && flags.previews ? `<meta property="og:image" content="${base}${image}" />` : "",
    name ? '<script src="../embed.js" async></script><script src="case.js" defer></script>' : "",
  ];
  return `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <meta name="referrer" content="no-referrer" />
    <title>${title} · Bivalent</title>
    <meta name="description" content="${description}" />
    <meta property="og:type" content="article" />
    <meta property="og:site_name" content="Bivalent" />
    <meta property="og:locale" content="${locale}" />
    <meta property="og:title" content="${title}" />
    <meta property="og:description" content="${description}" />
    <meta name="twitter:card" content="summary_large_image" />
    <link rel="alternate" hreflang="${other}" href="${base}${translation}" />
    <link rel="icon" href="icon.svg" type="image/svg+xml" />
    <link rel="stylesheet" href="cases.css" />
    <script src="../header.js"></script>
    ${optional.join("")}
  </head>
  <body${name ? ' class="case"' : ""}>
${header({ language, translation, current, share })}
    <main>
      <h1>${heading}</h1>
${content}
    </main>
  </body>
</html>
`;
}

/**
 * Returns a fix's line of real code, with its note.
 * @param {RealCode} code
 * @param {Language} language
 */
function realCode(code, language) {
  const about = TEXTS[language].realCode.replace("{system}", () => `<a href="${escape(code.docs)}">${escape(code.system)}</a>`);
  const note = code.note[language] && `<p>${escape(code.note[language]).replace(/`([^`]+)`/g, "<code>$1</code>")}</p>`;
  return `<div class="real-code"><p>${about}</p><pre><code>${escape(code.line)}</code></pre>${note}</div>`;
}

/**
 * Returns the button that reveals the figure of a fix's objection.
 * @param {string} name the case
 * @param {string} fix
 * @param {Objection} objection
 * @param {Language} language
 */
async function attack(name, fix, { label, markdown }, language) {
  const file = `${OBJECTIONS}/${name}.${fix}.${language}.md`;
  writeFileSync(file, markdown[language]);
  const figure = await convert(name, file, language);
  return `<details class="objection"><summary><b>${TEXTS[language].attack}</b> ${escape(label[language])}</summary>${figure}</details>`;
}

/**
 * Returns the element that stands for a fix, with its objection and its real code. www/cases/case.js shows that of the chosen fix.
 * @param {string} name the case
 * @param {Fix} fix
 * @param {Language} language
 */
async function fixSection(name, { name: fix, code, objection }, language) {
  const parts = [objection && (await attack(name, fix, objection, language)), code && realCode(code, language)];
  return `<div data-fix="${escape(fix)}" hidden>${parts.join("")}</div>`;
}

/**
 * Returns what follows a case's figure: the sections of its fixes, and the link to the editor.
 * @param {Case} one
 * @param {Language} language
 */
async function tools({ name, fixes, editor }, language) {
  const texts = TEXTS[language];
  const sections = await Promise.all(fixes.map((fix) => fixSection(name, fix, language)));
  return `${sections.join("\n")}
<div class="case-tools">
<a class="button" id="edit" href="../?lang=${language}${escape(editor[language])}">${texts.edit}</a>
</div>`;
}

/**
 * Writes a case's page and pictures.
 * @param {Case} one
 * @param {Case | undefined} next
 * @param {Language} language
 */
async function writeCase(one, next, language) {
  const { name, title: heading, symptom } = one;
  const article = await convert(name, `${SOURCES}/${name}/${language}.md`, language);
  const element = /<bivalent-run [^>]*>/.exec(article)?.[0] ?? "";
  const [source, title] = ["src", "label"].map((key) => new RegExp(` ${key}="([^"]*)"`).exec(element)?.[1]);
  if (!source || !title) throw new Error(`${SOURCES}/${name}/${language}.md must contain a block with a title`);

  const link = source.replaceAll("&amp;", "&");
  const image = previewFile(name, language);
  if (flags.previews) await bivalent("export", link, "--format", "png", "--lang", language, "--out", `${FOLDER}/${image}`);
  // A sketch has no words, so the two languages' processes share the work.
  const theme = THEMES[LANGUAGES.indexOf(language)];
  await bivalent("draw", link, "--sketch", "--theme", theme, "--svg", `${FOLDER}/${pictureFile(name, theme)}`);

  const texts = TEXTS[language];
  const afterFigure = await tools(one, language);
  const body = article.replace(/<\/bivalent-run>(\s*<\/(div|p)>)?/, (end) => `${end}\n${afterFigure}`);
  const onward = next ? `<a href="${pageFile(next.name, language)}">${texts.next}${escape(next.title[language])}</a>` : "";
  const content = `${body}<nav class="next"><a href="${texts.index}">${texts.all}</a>${onward}</nav>`;
  const description = escape(symptom[language]);
  const share = `../?lang=${language}&amp;tab=share${escape(one.editor[language])}`;
  const page = html({ language, title, heading: escape(heading[language]), description, content, name, image, current: "cases", share });
  writeFileSync(`${FOLDER}/${pageFile(name, language)}`, page);
}

/**
 * Writes the page of all cases.
 * @param {Language} language
 */
function writeIndex(language) {
  const texts = TEXTS[language];
  const sections = groups.map(({ title, cases }) => {
    const tiles = cases.filter((one) => one.gallery).map((one) => tile(one, language));
    if (tiles.length === 0) return "";
    return `<h2>${escape(title[language])}</h2>\n<div class="case-tiles">\n${tiles.join("\n")}\n</div>`;
  });
  const content = [`<p class="lead">${texts.lead}</p>`, ...sections, `<nav class="next"><a href="${texts.manual}">${texts.write}</a></nav>`].join("\n");
  const page = html({ language, title: texts.cases, description: texts.lead, content, image: all[0] && previewFile(all[0].name, language), current: "cases" });
  writeFileSync(`${FOLDER}/${language === "en" ? "index" : language}.html`, page);
}

/** Writes the page that www/sw.js shows instead of any other when there is no network. */
function writeOfflinePage() {
  const description = "This page needs a network connection. Reload it when you have one.";
  const content = `<p>${description} <a href="../">The simulator</a> works without.</p>
<p lang="zh-Hans">本页需要联网，请在网络恢复后刷新。<a href="../?lang=zh-Hans">模拟器</a>可以离线使用。</p>`;
  writeFileSync(`${FOLDER}/offline.html`, html({ language: "en", title: "You are offline", description, content }));
}

const groups = readGroups(flags.lessons)
  .map(({ title, cases }) => ({ title, cases: cases.filter((one) => one.home || !flags.home) }))
  .filter(({ cases }) => cases.length > 0);
const all = groups.flatMap(({ cases }) => cases);
// The other programs keep their pages, to which lessons and earlier links lead.
const gallery = all.filter((one) => one.gallery);

for (const folder of [`${FOLDER}/tiles`, `${FOLDER}/previews`, OBJECTIONS]) mkdirSync(folder, { recursive: true });
writeFileSync(`${FOLDER}/cases.css`, pageStyle("www/cases/cases.css"));
cpSync("www/cases/case.js", `${FOLDER}/case.js`);
cpSync("www/icon.svg", `${FOLDER}/icon.svg`);
writeOfflinePage();
LANGUAGES.forEach(writeIndex);
// `make play` serves each page as soon as it is written, and visitors open those of the home page first.
const homeFirst = all.toSorted((a, b) => Number(b.home) - Number(a.home) || Number(b.gallery) - Number(a.gallery));
await Promise.all(
  LANGUAGES.map(async (language) => {
    for (const one of homeFirst) await writeCase(one, one.gallery ? gallery[(gallery.indexOf(one) + 1) % gallery.length] : undefined, language);
  }),
);
