// @ts-check
// Called by tools/staged.sh: exports each figure of the sample post from its link, and completes its element to the lines that
// Share offers. Without this step, as in a development build, the figures load the engine instead.
//
//   node tools/post.mjs FOLDER

import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

const [folder] = process.argv.slice(2);
if (!folder) throw new Error("node tools/post.mjs FOLDER");
const { BIVALENT, BIVALENT_HOST } = process.env;
const [program, ...options] = BIVALENT ? [BIVALENT] : ["cargo", "run", "--quiet", "--locked", "--bin", "bivalent", "--"];
mkdirSync(join(folder, "figures"), { recursive: true });

/**
 * Returns the first value of an attribute in some markup, still escaped.
 * @param {string} markup
 * @param {string} name
 */
const attribute = (markup, name) => new RegExp(`\\s${name}="([^"]*)"`).exec(markup)?.[1] ?? "";

/**
 * Writes the files of a figure, and returns its complete element.
 * @param {string} attributes
 */
function complete(attributes) {
  const [id, language, source] = ["id", "lang", "src"].map((name) => attribute(attributes, name));
  const stem = `figures/${id}.${language}`;
  /** @param {string} file @param {string[]} format */
  const write = (file, ...format) => {
    const command = ["--lang", language, "export", source.replaceAll("&amp;", "&"), "--format", ...format];
    const text = execFileSync(program, [...options, ...command], { encoding: "utf8", maxBuffer: 1 << 26 });
    writeFileSync(join(folder, file), text);
    return text;
  };
  const player = write(`${stem}.html`, "player");
  const heights = ["height", "narrow-height"].map((name) => `${name}="${attribute(player, `data-${name}`)}"`).join(" ");
  write(`${stem}.dark.svg`, "poster", "--theme", "dark");
  write(`${stem}.narrow.svg`, "poster", "--narrow");
  write(`${stem}.narrow.dark.svg`, "poster", "--narrow", "--theme", "dark");
  const poster = write(`${stem}.svg`, "poster");
  const [width, height] = ["width", "height"].map((name) => attribute(poster, name));
  const description = /<desc>([^<]+)</.exec(poster)?.[1];
  if (!description) throw new Error(`${stem}.svg has no description`);
  const link = encodeURI(source);
  return `<bivalent-run${attributes.replace(source, () => link)} player="${stem}.html" ${heights}>
          <a href="../?lang=${language}${link}"><picture>
            <source srcset="${stem}.narrow.dark.svg" media="(max-width: 529px) and (prefers-color-scheme: dark)" />
            <source srcset="${stem}.narrow.svg" media="(max-width: 529px)" />
            <source srcset="${stem}.dark.svg" media="(prefers-color-scheme: dark)" />
            <img src="${stem}.svg" width="${width}" height="${height}" alt="${description}" loading="lazy" />
          </picture></a>
        </bivalent-run>`;
}

/**
 * Adds the tags from which chat programs make a preview of a page.
 * @param {string} html
 */
function withPreview(html) {
  const base = BIVALENT_HOST ? `${BIVALENT_HOST.replace(/\/$/, "")}/post/` : "";
  const [title, description] = [/<title>([^<]*)/, /name="description" content="([^"]*)/].map((pattern) => pattern.exec(html)?.[1]);
  const tags = Object.entries({ type: "article", title, description, image: `${base}preview.png` });
  const lines = tags.map(([name, content]) => `<meta property="og:${name}" content="${content}" />`);
  return html.replace("</title>", (end) => [end, ...lines, '<meta name="twitter:card" content="summary_large_image" />'].join("\n    "));
}

copyFileSync(join(folder, "../previews/paxos-vote-amnesia.png"), join(folder, "preview.png"));
for (const page of ["index.html", "zh-Hans.html"]) {
  const path = join(folder, page);
  const html = withPreview(readFileSync(path, "utf8"));
  writeFileSync(path, html.replace(/<bivalent-run([^>]*)><\/bivalent-run>/g, (_, attributes) => complete(attributes)));
}
