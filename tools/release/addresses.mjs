// @ts-check
// Passes on the addresses in Cargo.toml.
//
//   node tools/release/addresses.mjs                             writes them into the READMEs and the manual, and points the
//                                                        READMEs' links to the site's manual
//   node tools/release/addresses.mjs --site                      prints the address of the site, if it has one
//   node tools/release/addresses.mjs --release TAG REPOSITORY    fails unless the manifests describe this release

import { readFileSync, writeFileSync } from "node:fs";
import { readManifest } from "./manifest.mjs";

/** A generated part of a document. */
const SECTION = /(<!-- address: (homepage|repository) -->\n)[^]*?(<!-- end -->)/g;
/** The target of a link to a page of the manual, in the repository and on a site, without its anchor. */
const REPOSITORY_PAGE = /(?<=\]\()docs\/([\w/-]+)\.md(?=[#)])/g;
const SITE_PAGE = /(?<=\]\()https?:\/\/[^)\s]+\/manual\/([\w/-]+)\.html(?=[#)])/g;

const manifest = readManifest();
const { version, repository, homepage } = manifest;
const releases = `${repository}/releases/latest`;
const install = `\`cargo binstall --git ${repository} bivalent\``;
const ENGLISH = {
  homepage: `**[Open Bivalent in your browser](${homepage})**. There is nothing to install.`,
  repository: `The command needs no compiler: [download it](${releases}) for Linux, macOS or Windows, or run ${install}.`,
};
const CHINESE = {
  homepage: `**[在浏览器中打开 Bivalent](${homepage})**，无需安装。`,
  repository: `命令行工具无需编译：可以[下载](${releases}) Linux、macOS 或 Windows 版本，也可以运行 ${install}。`,
};
const DOCUMENTS = {
  "README.md": ENGLISH,
  "README.zh-Hans.md": CHINESE,
  "docs/command.md": ENGLISH,
  "docs/tutorial.md": ENGLISH,
  "docs/zh-Hans/tutorial.md": CHINESE,
};

/**
 * Points a README's links to the site's manual, whose figures play, or to docs/ if there is no site.
 * @param {string} readme
 */
function linkToManual(readme) {
  // The links may lead to a former address of the site.
  const local = readme.replace(SITE_PAGE, (_, page) => `docs/${page.replace(/\bindex$/, "README")}.md`);
  if (!homepage) return local;

  const site = homepage.replace(/\/$/, "");
  return local.replace(REPOSITORY_PAGE, (_, page) => `${site}/manual/${page.replace(/\bREADME$/, "index")}.html`);
}

function writeDocuments() {
  for (const [path, texts] of Object.entries(DOCUMENTS)) {
    /** @type {(section: string, start: string, field: "homepage" | "repository", end: string) => string} */
    const fill = (_, start, field, end) => start + (manifest[field] ? `\n${texts[field]}\n\n` : "") + end;
    const filled = readFileSync(path, "utf8").replace(SECTION, fill);
    writeFileSync(path, path.startsWith("README") ? linkToManual(filled) : filled);
  }
}

/**
 * @param {string} tag
 * @param {string} address
 */
function checkRelease(tag, address) {
  const npmVersion = JSON.parse(readFileSync("embed/package.json", "utf8")).version;
  const errors = [];
  if (tag !== `v${version}`) errors.push(`The tag must be v${version}, as in Cargo.toml.`);
  if (npmVersion !== version) errors.push(`Set the version in embed/package.json to ${version}.`);
  if (repository?.toLowerCase() !== address.toLowerCase()) errors.push(`Set repository = "${address}" in Cargo.toml.`);
  for (const error of errors) console.error(error);
  if (errors.length > 0) process.exitCode = 1;
}

const [option, tag, address] = process.argv.slice(2);
if (!option) writeDocuments();
else if (option === "--site") console.log(homepage ?? "");
else if (option === "--release" && address) checkRelease(tag, address);
else throw new Error("node tools/release/addresses.mjs [--site | --release TAG REPOSITORY]");
