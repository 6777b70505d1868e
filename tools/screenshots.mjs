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
const DELAYS = { first: 200, between: 30, last: 450 };

const server = await serve({ root: process.argv[2] ?? "dist" });
const browser = await launch();

/**
 * Saves an animation in which a clause of Paxos is switched off, two values are chosen, and the rule is restored.
 * @param {string} locale
 * @param {string} language
 */
async function filmRule(locale, language) {
  const page = await browser.newPage({ viewport: { width: 1400, height: 790 }, locale, reducedMotion: "reduce", serviceWorkers: "block" });
  const frames = mkdtempSync(join(tmpdir(), "bivalent-"));
  /** @type {string[]} */
  const sequence = [];
  /** @type {(delay: number) => Promise<void>} */
  const shoot = async (delay) => {
    const path = join(frames, `${sequence.length}.png`);
    await page.screenshot({ path });
    sequence.push("-delay", String(delay), path);
  };

  /** Films the run from its start to the step that is shown. */
  const replay = async () => {
    const end = Number(await page.getByRole("slider").inputValue());
    for (let step = 1; step <= end; step += 1) {
      await page.evaluate(`bivalent.command({ seek: { step: ${step} } })`);
      await shoot(step === end ? DELAYS.last : DELAYS.between);
    }
  };

  await page.goto(`${server.url}#v1/paxos?name=opening&proposers=1`);
  await page.locator(".rules-button").click();
  const clause = page.locator('[data-switch="ignore-votes"]');
  await clause.hover();
  await shoot(DELAYS.first);

  await clause.click();
  const showMe = page.getByRole("button", { name: /^(Show me|演示给我看)$/ }).first();
  await showMe.hover();
  await shoot(DELAYS.first);

  await showMe.click();
  await page.locator(".track-stop").first().waitFor();
  await page.getByRole("slider").press("End");
  const restore = page.getByRole("button", { name: /^(Replay with the rule|恢复规则并重放)$/ }).first();
  await restore.waitFor();
  await page.locator("h1").click();
  await replay();

  await restore.click();
  await page.locator(".rule-remark", { hasText: /Without it|没有/ }).waitFor();
  await page.locator("h1").click();
  await shoot(DELAYS.last);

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

await filmRule("en", "en");
await filmRule("zh-CN", "zh-Hans");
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
