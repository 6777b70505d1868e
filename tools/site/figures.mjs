// @ts-check
// The figures of the manual. A repository's page cannot play one, so a page of docs/ has its picture, and below it a comment
// with the text of its `bivalent` block.
//
//   node tools/site/figures.mjs blocks FOLDER    copies the pages to FOLDER, with a block in place of each such picture
//   node tools/site/figures.mjs pictures         renews the pictures from the figures in target/manual/

import { copyFileSync, globSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const DOCS = "docs";
const MANUAL = "target/manual";

/** A picture's path, and the text of its block. */
const FIGURE = /^!\[.*\]\((.+)\)\n<!-- figure\n([^]*?)^-->$/gm;
/** The line of a block that stands for a program which the page shows anyway. */
const NEXT_PROGRAM = "(the next Python block)\n";
const PROGRAM = /^```python\n([^]*?)^```$/m;
/** The still picture of a figure in a built page. */
const POSTER = /<img src="(\.\/figures\/[^"]+\.svg)"/g;

const pages = globSync("**/*.md", { cwd: DOCS });

/**
 * Returns a page with a `bivalent` block in place of each figure's picture.
 * @param {string} page
 */
function withBlocks(page) {
  const markdown = readFileSync(join(DOCS, page), "utf8");

  /** @type {(figure: string, picture: string, text: string, offset: number) => string} */
  const block = (_, picture, text, offset) => {
    if (text.includes(NEXT_PROGRAM)) {
      const program = PROGRAM.exec(markdown.slice(offset))?.[1];
      if (!program) throw new Error(`${page}: no Python block follows ${picture}`);
      text = text.replace(NEXT_PROGRAM, () => program);
    }
    return `\`\`\`bivalent\n${text}\`\`\``;
  };

  return markdown.replace(FIGURE, block);
}

/** @param {string} folder */
function writeBlocks(folder) {
  for (const page of pages) {
    mkdirSync(join(folder, dirname(page)), { recursive: true });
    writeFileSync(join(folder, page), withBlocks(page));
  }
}

function renewPictures() {
  for (const page of pages) {
    const figures = [...readFileSync(join(DOCS, page), "utf8").matchAll(FIGURE)];
    if (figures.length === 0) continue;

    const html = readFileSync(join(MANUAL, page.replace(/\.md$/, ".html")), "utf8");
    const posters = [...html.matchAll(POSTER)];
    if (posters.length !== figures.length) throw new Error(`${page} has ${figures.length} pictures for ${posters.length} figures`);

    for (const [index, [, picture]] of figures.entries()) {
      copyFileSync(join(MANUAL, dirname(page), posters[index][1]), join(DOCS, dirname(page), picture));
    }
  }
}

const [command, folder] = process.argv.slice(2);
if (command === "blocks" && folder) writeBlocks(folder);
else if (command === "pictures") renewPictures();
else throw new Error("node tools/site/figures.mjs (blocks FOLDER | pictures)");
