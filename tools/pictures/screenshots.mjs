// @ts-check
// Takes the screenshots of the READMEs and the manual.
//
//   node tools/pictures/screenshots.mjs [ROOT [LANGUAGE]]    the built page, dist/ by default; en or zh-Hans, both by default

import { join } from "node:path";
import { launch } from "../test/chromium.mjs";
import { serve } from "../serve.mjs";

/** @typedef {import("playwright-core").Page} Page */
/** @typedef {(name: string, selector?: string) => Promise<void>} Save Saves a picture of the page, or of one element. */

const folder = join(import.meta.dirname, "../../docs/pictures/");
const VIEWPORT = { width: 1200, height: 740 };

/** The numbered parts of two screens, in the order of docs/screens.md. */
const FREE_PLAY_PARTS = [".top", ".title-tools", ".verdicts", ".card-pictures", ".card-sentence", ".card-track", ".screen-actions"];
const WORKBENCH_PARTS = [".top", ".side", ".actions", ".panes", ".status-line", ".timeline"];

/**
 * Puts a number at the top left corner of each part, and returns these elements. It runs in the page.
 * @param {string[]} selectors
 */
function number(selectors) {
  return selectors.map((selector, index) => {
    const box = document.querySelector(selector)?.getBoundingClientRect();
    if (!box) throw new Error(`the screen has no ${selector}`);
    const badge = document.body.appendChild(document.createElement("b"));
    badge.textContent = String(index + 1);
    badge.style.cssText = `position: fixed; z-index: 99; left: ${Math.max(box.left - 22, 1)}px; top: ${box.top + 6}px;
      width: 22px; border-radius: 50%; background: #b84a00; color: white; line-height: 22px; text-align: center`;
    return badge;
  });
}

/** @type {(page: Page, save: Save) => Promise<void>} */
async function blockedPaxos(page, save) {
  for (const process of [3, 4, 2]) {
    await page.locator(`.stage [data-process="${process}"] .body-of`).click();
    await page.locator(`.card:has([data-process="${process}"].status-crashed) .sentence:not(.is-watching)`).waitFor();
  }
  await page.locator("h1").click();
  const badges = await page.evaluateHandle(number, FREE_PLAY_PARTS);
  await save("free-play");
  await badges.evaluate((all) => all.forEach((badge) => badge.remove()));

  await page.getByRole("link", { name: /Workbench|工作台/ }).click();
  await page.locator(".place [data-process]").first().waitFor();
  await page.locator(".headline").click();
  await page.evaluate(number, WORKBENCH_PARTS);
  await save("workbench");
}

/** @type {(page: Page, save: Save) => Promise<void>} */
async function solvedChallenge(page, save) {
  await page.locator('.stage [data-process="0"] .body-of').click({ force: true });
  await page.locator(".sentence.is-solved").waitFor();
  await page.locator("h1").click();
  await save("challenge");
}

/** @type {(page: Page, save: Save) => Promise<void>} */
async function lostCommit(page, save) {
  await page.locator('.stage [data-message="0-4"]').click();
  await page.locator(".sentence.is-broken").waitFor();
  await save("violation");

  await page.getByRole("button", { name: /^(Share|分享)$/ }).click();
  await page.getByRole("tab", { name: /Embed|嵌入/ }).click();
  await page.locator("dialog textarea.link-field").waitFor();
  await page.locator("dialog").getByRole("progressbar").waitFor({ state: "hidden" });
  await save("share", "dialog");
  await page.keyboard.press("Escape");

  await page.locator(".rules-button").click();
  await page.getByRole("switch").first().waitFor();
  await save("rules");
}

/** @type {(page: Page, save: Save) => Promise<void>} */
async function sheet(page, save) {
  await page.locator(".switcher-more button").nth(1).click();
  for (const title of [/One late message|一条迟到的消息/, /Paxos with amnesia|健忘的 Paxos/]) await page.getByRole("checkbox", { name: title }).click();
  await page.locator(".to-sheet button").click();
  const title = page.locator(".your-sheet .ask-text input");
  await title.fill((await title.getAttribute("placeholder")) ?? "");
  await save("sheet", "dialog");
}

/** @type {(page: Page, save: Save) => Promise<void>} */
async function task(page, save) {
  await page.locator(".stage [data-message]").first().waitFor();
  await save("task");
}

/** @type {(page: Page, save: Save) => Promise<void>} */
async function editor(page, save) {
  await page.setViewportSize({ width: 1280, height: 820 });
  await page.locator(".figure-preview .what-if.holds").waitFor();
  await page.locator(".editor-cause").waitFor();
  await save("editor");
}

/** The address at which each scene starts. */
const SCENES = {
  "?algorithm=paxos": blockedPaxos,
  "?exercise=commit-in-doubt": solvedChallenge,
  "#v1/commit?n=3&bug=impatient&at=4": lostCommit,
  "?tab=algorithms": sheet,
  "?exercise=one-late-message,one-disk": task,
  "?algorithm=own": editor,
};

const [root = "dist", onlyLanguage] = process.argv.slice(2);
const server = await serve({ root });
const browser = await launch();

for (const language of onlyLanguage ? [onlyLanguage] : ["en", "zh-Hans"]) {
  for (const [address, scene] of Object.entries(SCENES)) {
    const page = await browser.newPage({ viewport: VIEWPORT, locale: language, reducedMotion: "reduce", serviceWorkers: "block" });
    await page.goto(server.url + address);
    await scene(page, async (name, selector) => {
      await page.mouse.move(0, 0);
      await (selector ? page.locator(selector) : page).screenshot({ path: `${folder}${name}.${language}.png` });
    });
    await page.close();
  }
}

await browser.close();
await server.close();
