// @ts-check
// Passes on the addresses in Cargo.toml.
//
//   node tools/addresses.mjs                             writes them into the READMEs and the manual
//   node tools/addresses.mjs --site                      prints the address of the site, if it has one
//   node tools/addresses.mjs --release TAG REPOSITORY    fails unless the manifests describe this release

import { readFileSync, writeFileSync } from "node:fs";
import { readManifest } from "./manifest.mjs";

/** A generated part of a document. */
const SECTION = /(<!-- address: (homepage|repository) -->\n)[^]*?(<!-- end -->)/g;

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
const DOCUMENTS = { "README.md": ENGLISH, "README.zh-Hans.md": CHINESE, "docs/command.md": ENGLISH };

function writeDocuments() {
  for (const [path, texts] of Object.entries(DOCUMENTS)) {
    /** @type {(section: string, start: string, field: "homepage" | "repository", end: string) => string} */
    const fill = (_, start, field, end) => start + (manifest[field] ? `\n${texts[field]}\n\n` : "") + end;
    writeFileSync(path, readFileSync(path, "utf8").replace(SECTION, fill));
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
else throw new Error("node tools/addresses.mjs [--site | --release TAG REPOSITORY]");
