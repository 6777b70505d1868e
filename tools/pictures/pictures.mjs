// Pictures of every screen for a person to look through: each on one sheet, as it is on a desk and on a
// phone, light and dark, in both languages.
//
//   node tools/pictures/pictures.mjs [NAME...] [--root dist] [--against COMMIT]
//
// A name chooses all screens of tools/pictures/screens.mjs that begin with it. With --against, the page of that
// commit is built too, and there are only sheets of what looks different, each picture beside its older one.

import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { inWorkbench } from "../../tests/browser/support/support.mjs";
import { launch } from "../test/chromium.mjs";
import { SCREENS, reach } from "./screens.mjs";
import { serve } from "../serve.mjs";

const top = join(import.meta.dirname, "..", "..");
const target = join(top, "target");
const folder = join(target, "pictures");

const SIZES = [{ width: 1440, height: 900 }, { width: 390, height: 844, touch: true }];
const LANGUAGES = ["en", "zh-CN"];
const THEMES = ["light", "dark"];

/** How many pages are photographed at once. */
const AT_ONCE = 2;

/** Calls `work` with each item, a few at a time, and gives what it gave, in order. */
async function each(items, work) {
  const given = [];
  const waiting = [...items.entries()];
  const worker = async () => {
    for (let next = waiting.shift(); next; next = waiting.shift()) given[next[0]] = await work(next[1]);
  };
  await Promise.all(Array.from({ length: AT_ONCE }, worker));
  return given;
}

/** A picture of the page once it has come to rest: when two in a row are the same. */
async function still(page) {
  let before = null;
  for (let tries = 0; tries < 30; tries += 1) {
    const picture = await page.screenshot();
    if (before?.equals(picture)) break;
    before = picture;
  }
  return before;
}

/** The pictures of one screen, by what they show. */
async function photograph(browser, url, screen) {
  const pictures = new Map();
  for (const { touch = false, ...size } of SIZES) {
    for (const language of LANGUAGES) {
      const context = await browser.newContext({
        viewport: { ...size, height: screen.height ?? size.height },
        hasTouch: touch,
        isMobile: touch,
        locale: language,
        reducedMotion: "reduce",
        serviceWorkers: "block",
      });
      const page = await context.newPage();
      await screen.before?.(page);
      await page.goto(url + (screen.simple ? screen.link : inWorkbench(screen.link)));
      await reach(page, screen);
      for (const theme of THEMES) {
        await page.emulateMedia({ colorScheme: theme });
        pictures.set(`${size.width} px, ${theme}, ${language}`, await still(page));
      }
      await context.close();
    }
  }
  return pictures;
}

/** The pictures of all screens of a built page; none of a screen that could not be opened. */
async function album(browser, root, port, screens) {
  const server = await serve({ root, port });
  const pictures = await each(screens, (screen) =>
    photograph(browser, server.url, screen).catch((error) => {
      console.error(`${screen.name} could not be opened: ${error.message}`);
      return new Map();
    }),
  );
  await server.close();
  return { pictures, port: Number(new URL(server.url).port) };
}

const STYLE = `
  body { width: 2900px; margin: 0; padding: 12px; background: #888; font: 18px sans-serif }
  main { display: flex; flex-wrap: wrap; gap: 12px }
  figure { margin: 0 } img { display: block } img + img { margin-left: 12px } div { display: flex }`;

/** Puts pictures on one sheet, each with its words below; several in a row are the same at different times. */
async function sheet(browser, name, figures) {
  const image = (picture) => `<img src="data:image/png;base64,${picture.toString("base64")}">`;
  const figure = ([words, row]) =>
    `<figure><div>${row.map(image).join("")}</div><figcaption>${name}: ${words}</figcaption></figure>`;
  const page = await browser.newPage({ viewport: { width: 2924, height: 900 } });
  await page.setContent(`<style>${STYLE}</style><main>${figures.map(figure).join("")}</main>`);
  await page.screenshot({ path: join(folder, `${name}.png`), fullPage: true });
  await page.close();
}

/** Builds the page as it was at a commit, unless that was done before, and gives its folder. */
function older(commit) {
  const git = (...words) => execFileSync("git", words, { cwd: top, encoding: "utf8" }).trim();
  const hash = git("rev-parse", "--short", `${commit}^{commit}`);
  const built = join(target, "older", hash);
  if (existsSync(built)) return built;
  const tree = join(target, "older", "tree");
  rmSync(tree, { recursive: true, force: true });
  git("worktree", "add", "--force", "--detach", tree, hash);
  try {
    // What is compiled of others' crates serves both.
    mkdirSync(join(tree, "target"));
    for (const name of readdirSync(target)) {
      if (["debug", "page", "release", "wasm32-unknown-unknown"].includes(name)) symlinkSync(join(target, name), join(tree, "target", name));
    }
    execFileSync("make", ["dist"], { cwd: tree, stdio: "inherit" });
    renameSync(join(tree, "dist"), built);
  } finally {
    git("worktree", "remove", "--force", tree);
  }
  return built;
}

async function main() {
  const options = { root: { type: "string", default: join(top, "dist") }, against: { type: "string" } };
  const { values, positionals: names } = parseArgs({ options, allowPositionals: true });
  const unknown = names.find((name) => !SCREENS.some((screen) => screen.name.startsWith(name)));
  if (unknown) throw new Error(`no screen is called ${unknown}; there are ${SCREENS.map(({ name }) => name).join(", ")}`);
  const screens = SCREENS.filter(({ name }) => names.length === 0 || names.some((start) => name.startsWith(start)));
  const before = values.against && older(values.against);

  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const browser = await launch();
  const { pictures, port } = await album(browser, values.root, 0, screens);
  // The address is part of some pictures, so it has to be the same.
  const old = before && (await album(browser, before, port, screens)).pictures;
  let sheets = 0;
  for (const [place, { name }] of screens.entries()) {
    const figures = [...pictures[place]].flatMap(([words, picture]) => {
      const was = old?.[place].get(words);
      if (was?.equals(picture)) return [];
      return [[words, was ? [was, picture] : [picture]]];
    });
    if (figures.length > 0) await sheet(browser, name, figures);
    sheets += Number(figures.length > 0);
  }
  await browser.close();
  console.log(`${sheets} of ${screens.length} screens are on sheets in ${relative(process.cwd(), folder)}/`);
  if (pictures.some((found) => found.size === 0)) process.exitCode = 1;
}

await main();
