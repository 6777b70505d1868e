// @ts-check
// Builds the sample post into target/post/: `bivalent markdown` makes each article and its figures, and this script adds the page around it.

import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { commandPath } from "../build/command.mjs";
import { header } from "./header.mjs";

const FOLDER = "target/post";
/** @type {{ name: string, language: import("./case-tiles.mjs").Language }[]} */
const PAGES = [
  { name: "index", language: "en" },
  { name: "zh-Hans", language: "zh-Hans" },
];
const POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; font-src 'self'; frame-src 'self'; base-uri 'none'; form-action 'none'";

const { BIVALENT_HOST } = process.env;
const base = BIVALENT_HOST ? `${BIVALENT_HOST.replace(/\/$/, "")}/post/` : "";

for (const [index, { name, language }] of PAGES.entries()) {
  const command = ["markdown", `www/post/${name}.md`, "--out", FOLDER, "--lang", language, "--home", "../", "--no-script", "--html"];
  // The previous build has edited the command's output.
  execFileSync(commandPath(), [...command, "--force"]);
  const path = `${FOLDER}/${name}.html`;
  const article = readFileSync(path, "utf8").replaceAll("<img ", '<img loading="lazy" ');
  const [, title, description] = /^<h1>([^<"]+)<\/h1>\s*<p>([^<"]+)<\/p>/.exec(article) ?? [];
  if (!description) throw new Error(`${name}.md must start with a title and a paragraph of plain text`);
  const translation = `${PAGES[1 - index].name}.html`;
  writeFileSync(
    path,
    `<!doctype html>
<html lang="${language}">
  <head>
    <meta charset="utf-8" />
    <meta http-equiv="Content-Security-Policy" content="${POLICY}" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>${title}</title>
    <meta name="description" content="${description}" />
    <meta property="og:type" content="article" />
    <meta property="og:title" content="${title}" />
    <meta property="og:description" content="${description}" />
    <meta property="og:image" content="${base}${language === "en" ? "preview" : `preview.${language}`}.png" />
    <meta name="twitter:card" content="summary_large_image" />
    <link rel="icon" href="icon.svg" type="image/svg+xml" />
    <link rel="stylesheet" href="post.css" />
    <script src="../header.js"></script>
    <script src="../embed.js" async></script>
  </head>
  <body>
${header({ language, translation })}
    <article>
${article}    </article>
  </body>
</html>
`,
  );
}
