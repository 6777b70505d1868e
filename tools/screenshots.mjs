// @ts-check
// Takes the screenshots of the READMEs and the manual.
//
//   node tools/screenshots.mjs [ROOT]    the built page; dist/ by default
//
// The animations need ImageMagick.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { launch } from "./chromium.mjs";
import { serve } from "./serve.mjs";

const folder = fileURLToPath(new URL("../docs/pictures/", import.meta.url));
const VIEWPORT = { width: 1280, height: 720 };
/** The parts of the workbench, in the order of docs/screens.md. */
const PARTS = [".top", ".side", ".actions", ".panes", ".status-line", ".timeline"];

/** The times for which an animation shows its first and its last picture, and each one between, in hundredths of a second. */
const DELAYS = { first: 200, between: 16, last: 450 };

const server = await serve({ root: process.argv[2] ?? "dist" });
const browser = await launch();

/**
 * Saves an animation in which two challenges are solved: one by a click, and one by a drag.
 * @param {string} locale
 * @param {string} language
 */
async function filmWin(locale, language) {
  const page = await browser.newPage({ viewport: { width: 1200, height: 680 }, locale, reducedMotion: "reduce", serviceWorkers: "block" });
  const frames = mkdtempSync(join(tmpdir(), "bivalent-"));
  /** @type {string[]} */
  const sequence = [];
  /** @type {(delay: number) => Promise<void>} */
  const shoot = async (delay) => {
    const path = join(frames, `${sequence.length}.png`);
    await page.screenshot({ path });
    sequence.push("-delay", String(delay), path);
  };

  /** @type {(name: string, target: string, distances: number[]) => Promise<void>} */
  const solve = async (name, target, distances) => {
    await page.goto(`${server.url}?exercise=${name}`);
    const box = await page.locator(`${target} .body-of`).boundingBox();
    if (!box) throw new Error(`${name} does not show ${target}`);
    const start = Number(await page.getByRole("slider").inputValue());

    const [x, y] = [box.x + box.width / 2, box.y + box.height / 2];
    await page.mouse.move(x, y);
    await shoot(DELAYS.first);
    await page.mouse.down();
    for (const distance of distances) {
      await page.mouse.move(x - distance, y + distance / 8);
      await shoot(distance === distances.at(-1) ? DELAYS.first : DELAYS.between);
    }
    await page.mouse.up();
    await page.locator(".sentence.is-solved").waitFor();
    await page.mouse.move(0, 0);

    const end = Number(await page.getByRole("slider").inputValue());
    for (let step = start + 1; step <= end; step += 1) {
      await page.evaluate(`bivalent.command({ seek: { step: ${step} } })`);
      await shoot(step === end ? DELAYS.last : DELAYS.between);
    }
  };

  await solve("naive-disagree", '[data-message="0-2"]', []);
  await solve("raft-two-leaders", '[data-process="0"]', [25, 50, 75, 100, 125]);
  execFileSync("convert", ["-loop", "0", ...sequence, "+dither", "-layers", "Optimize", `${folder}screen.${language}.gif`]);
  rmSync(frames, { recursive: true });
}

/** Opens Paxos, and crashes a majority. */
async function blockedPaxos() {
  const page = await browser.newPage({ viewport: VIEWPORT, locale: "en", reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(`${server.url}?algorithm=paxos`);
  for (const process of [3, 4, 2]) {
    await page.locator(`[data-process="${process}"] .body-of`).click();
    await page.locator(`.card:has([data-process="${process}"].status-crashed) .sentence:not(.is-watching)`).waitFor();
  }
  await page.locator("h1").click();
  return page;
}

/**
 * Puts a number at the top left corner of each part. It runs in the page.
 * @param {string[]} selectors
 */
function number(selectors) {
  for (const [index, selector] of selectors.entries()) {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    if (!box) throw new Error(`the workbench has no ${selector}`);
    const badge = document.body.appendChild(document.createElement("b"));
    badge.textContent = String(index + 1);
    badge.style.cssText = `position: fixed; z-index: 99; left: ${Math.max(box.left - 20, 1)}px; top: ${box.top + 6}px;
      width: 22px; border-radius: 50%; background: #b84a00; color: white; line-height: 22px; text-align: center`;
  }
}

/**
 * Saves the editor with its first example.
 * @param {string} locale
 * @param {string} language
 */
async function photographEditor(locale, language) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 820 }, locale, reducedMotion: "reduce", serviceWorkers: "block" });
  await page.goto(`${server.url}?algorithm=own`);
  await page.locator(".figure-preview .what-if.holds").waitFor();
  await page.screenshot({ path: `${folder}editor.${language}.png` });
}

await filmWin("en", "en");
await filmWin("zh-CN", "zh-Hans");
const page = await blockedPaxos();
await page.getByRole("link", { name: "Workbench" }).click();
await page.locator(".place [data-process]").first().waitFor();
await page.locator(".headline").click();
await page.evaluate(number, PARTS);
await page.screenshot({ path: `${folder}workbench.png` });
await photographEditor("en", "en");
await photographEditor("zh-CN", "zh-Hans");
await browser.close();
await server.close();
