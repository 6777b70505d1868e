// @ts-check
// Packs dist/ for people who host Bivalent without building it: as an archive, and as the folder site/ of the npm package.
//
//   node tools/release/package.mjs [DIST [OUT]]    default: dist target/package

import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { cpSync, globSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { readManifest } from "./manifest.mjs";

/** Optional files: the copies of tools/compressed.mjs, and link previews, which depend on the host's address. */
const OPTIONAL = /^(cases\/)?previews$|\.(br|gz)$/;

const [dist = "dist", out = "target/package"] = process.argv.slice(2);
const { name, version } = JSON.parse(readFileSync("embed/package.json", "utf8"));
const site = join(out, "bivalent");
const npm = join(out, name);
const archive = `bivalent-site-${version}.tar.gz`;

for (const folder of [site, npm]) rmSync(folder, { recursive: true, force: true });
cpSync(dist, site, { recursive: true, filter: (path) => !OPTIONAL.test(relative(dist, path)) });
keepPreviewImage();
removeCaseImages();
// The variable keeps the tar of macOS from adding files with metadata.
execFileSync("tar", ["-czf", archive, "bivalent"], { cwd: out, env: { ...process.env, COPYFILE_DISABLE: "1" } });

cpSync("embed", npm, { recursive: true });
cpSync(site, join(npm, "site"), { recursive: true });
// The element looks for the app in its own folder, and the package has the app in site/.
const element = readFileSync("embed/embed.js", "utf8");
const home = 'new URL(".", script)';
if (!element.includes(home)) throw new Error(`embed/embed.js no longer contains ${home}`);
writeFileSync(join(npm, "embed.js"), element.replace(home, 'new URL("site/", script)'));
const manifest = JSON.parse(readFileSync(join(npm, "package.json"), "utf8"));
const { repository, homepage } = readManifest();
if (repository) manifest.repository = { type: "git", url: `git+${repository}.git`, directory: "embed" };
if (homepage) manifest.homepage = homepage;
manifest.files.push("site");
manifest.exports["./site/*"] = "./site/*";
writeFileSync(join(npm, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
execFileSync("npm", ["pack", "--silent", "--pack-destination", resolve(out)], { cwd: npm });

for (const file of [archive, `${name}-${version}.tgz`]) {
  console.log(`${join(out, file)}: ${(statSync(join(out, file)).size / 1e6).toFixed(1)} MB`);
}

/** Moves the page's own preview image out of previews/. Share then offers no preview pages. */
function keepPreviewImage() {
  const [page, worker] = [join(site, "index.html"), join(site, "sw.js")];
  const digest = () => hash("sha256", readFileSync(page), "base64");
  const before = digest();
  const html = readFileSync(page, "utf8");
  const image = /previews\/[\w-]+\.png/.exec(html)?.[0];
  if (!image) return;
  cpSync(join(dist, image), join(site, "preview.png"));
  writeFileSync(page, html.replace(new RegExp(`"[^"]*${image}`), '"preview.png'));
  // The service worker checks the integrity of each file that it stores.
  writeFileSync(worker, readFileSync(worker, "utf8").replaceAll(before, digest()));
}

/** Removes the tags that name the cases' preview images, which are not packed. */
function removeCaseImages() {
  const folder = join(site, "cases");
  for (const file of globSync("*.html", { cwd: folder })) {
    const path = join(folder, file);
    writeFileSync(path, readFileSync(path, "utf8").replace(/<meta property="og:image"[^>]*>/, ""));
  }
}
