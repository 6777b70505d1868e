// Opens the tiles of the home page.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { dist, until } from "./support.mjs";

/** The elements that show that a tile has opened, where it has no named actions. */
const OPENED = { failures: ".stage", flp: ".stage", history: ".lab-room", own: ".cm-editor" };

/** @returns {string[]} */
export const tileNames = () => readFileSync(join(dist, "index.html"), "utf8").match(/(?<=data-algorithm=")[\w-]+/g);

export async function goHome(page) {
  await page.locator(".top .brand").click();
  await page.locator(".home").waitFor();
}

export async function openTile(page, name) {
  await goHome(page);
  await page.locator(`.tiles [data-algorithm="${name}"]`).click();
  await page.locator(".home").waitFor({ state: "detached" });
  if (name in OPENED) return page.locator(OPENED[name]).waitFor();
  await until(async () => (await page.evaluate(() => bivalent.link())).includes(`#v1/${name}`), name);
}

/** Adds a subtest for each tile, which opens it in the tab that `getPage` returns and takes its first action. */
export async function testEachTile(t, getPage) {
  for (const name of tileNames()) {
    await t.test(`the tile "${name}" opens${name in OPENED ? "" : ", and its first action has an outcome"}`, async () => {
      const page = await getPage();
      await openTile(page, name);
      if (name in OPENED) return;
      await page.locator(".screen-actions .move").first().click();
      await page.locator(".sentence:not(.is-watching)").waitFor();
    });
  }
}
