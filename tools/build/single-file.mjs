// @ts-check
// Packs a built site into one HTML file, which runs from a disk or on any host and makes no request.
//
//   node tools/build/single-file.mjs SITE [FILE]    default: SITE/bivalent.html
//
// The file has the site's programs and scripts, byte for byte. www/single_file.js unpacks them.

import { hash } from "node:crypto";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { extname, join } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { types } from "../serve.mjs";

/** The files that the app loads by name. The full engine stands in for the small ones, and `embed.js` goes into archives of figures. */
const PACKED = /^((page|engine|json|editor|preview)-[0-9A-Z]{8}\.(js|wasm)|lessons\/.*\.bin|embed\.js|licenses\.txt)$/;

/** The parts of index.html that lead to files which are not packed, or that are replaced here. */
const OMITTED = [
  /<meta\s+(http-equiv=|property="og:|name="twitter:)[^>]*>/g,
  /<link [^>]*>/g,
  /<script [^>]*\bsrc=[^>]*><\/script>/g,
  // The opening animation only fills the time until the app starts.
  /<picture[^]*?<\/picture>/g,
  /<div class="cases-row">[^]*(?=<!-- \/tiles -->)/g,
  /<a [^>]*href="(cases|manual|post)\/[^]*?<\/a>/g,
];

const [site, output] = process.argv.slice(2);
if (!site) throw new Error("node tools/build/single-file.mjs SITE [FILE]");

/** @param {string} name */
const read = (name) => readFileSync(join(site, name));

/** @param {string} name */
const mediaType = (name) => /** @type {Record<string, string>} */ (types)[extname(name)] ?? "application/octet-stream";

/** @param {string} name */
const dataUrl = (name) => `data:${mediaType(name)};base64,${read(name).toString("base64")}`;

const index = String(read("index.html"));

/**
 * Returns the name of a file that index.html refers to.
 * @param {RegExp} pattern
 */
function linked(pattern) {
  const name = pattern.exec(index)?.[0];
  if (!name) throw new Error(`index.html names no file like ${pattern}`);
  return name;
}

/** Returns the markup of the first paint, without anything that would need another file. */
function firstPaint() {
  let html = OMITTED.reduce((rest, part) => rest.replace(part, ""), index);
  html = html.replace("<html ", "<html data-single-file ").replaceAll('href="./"', 'href="?"');

  const outside = /\s(href|src|srcset)="[^"?#][^"]*"/.exec(html);
  if (outside) throw new Error(`index.html needs a file that is not packed:${outside[0]}`);
  return html;
}

/**
 * Returns an inline element, and the source expression by which a policy allows it.
 * @param {"script" | "style"} tag
 * @param {string} source
 * @param {string} attributes
 */
function inline(tag, source, attributes = "") {
  if (source.includes(`</${tag}`) || source.includes("<!--")) throw new Error(`this ${tag} cannot be inlined: ${source.slice(0, 80)}`);
  const digest = hash("sha256", source, "base64");
  return { html: `<${tag}${attributes}>${source}</${tag}>`, hash: `'sha256-${digest}'` };
}

/**
 * Returns the data block of a file.
 * @param {string} name
 * @param {string} packedName
 */
async function block(name, packedName = name) {
  const bytes = await promisify(gzip)(read(name), { level: 9 });
  return `<script type="text/plain" data-file="${packedName}" data-type="${mediaType(name)}">${bytes.toString("base64")}</script>`;
}

const sheet = String(read(linked(/style-\w+\.css/)));
const style = inline("style", sheet.replace(/url\("?([\w.-]+)"?\)/g, (_, name) => `url(${dataUrl(name)})`));
const language = inline("script", String(read("language.js")));
const guard = inline("script", String(read("guard.js")));
const loader = inline("script", readFileSync(new URL("../../www/single_file.js", import.meta.url), "utf8"), ' type="module"');

// Only the file's own scripts can create a blob, and no directive allows a host.
const policy = [
  "default-src 'none'",
  `script-src ${language.hash} ${guard.hash} ${loader.hash} blob: 'wasm-unsafe-eval'`,
  `style-src ${style.hash}`,
  "worker-src blob:",
  "connect-src blob:",
  "img-src data: blob:",
  "font-src data:",
  "base-uri 'none'",
  "form-action 'none'",
];
const head = [
  `<meta http-equiv="Content-Security-Policy" content="${policy.join("; ")}">`,
  `<link rel="icon" href="${dataUrl(linked(/icon-\w+\.svg/))}">`,
  language.html,
  style.html,
];

const names = [...readdirSync(site), ...readdirSync(join(site, "lessons")).map((name) => `lessons/${name}`)];
const blocks = names.filter((name) => PACKED.test(name)).sort().map((name) => block(name));
blocks.push(block(linked(/page-boot-\w+\.js/), "boot.js"));
// The scripts precede the data, so that they can report an incomplete download.
const body = [guard.html, loader.html, ...(await Promise.all(blocks))];

const html = firstPaint()
  .replace("</head>", (end) => [...head, end].join("\n"))
  .replace("</body>", (end) => [...body, end].join("\n"));
const file = output ?? join(site, "bivalent.html");
writeFileSync(file, html);
console.log(`${file}: ${(Buffer.byteLength(html) / 1e6).toFixed(2)} MB`);
