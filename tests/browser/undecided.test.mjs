// The FLP page, on which the user walks the graph of configurations.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { chromium } from "./support/support.mjs";

const still = { reducedMotion: "reduce" };
const move = (page, name) => page.locator('.graph-panel[aria-busy="false"]').getByRole("button", { name });

test("a move into a lane leaves one value, and an earlier configuration leads back", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=flp", still);
  await move(page, /^Accept 2 to p2\. Y-valent: no run with at most 1 more timeout/).waitFor();
  await accessible(page);
  await move(page, /^Accept 2 to p2/).press("Enter");
  await page.getByRole("heading", { name: "Only Y is left" }).waitFor();
  await move(page, "Go back to move 2").click();
  await move(page, /^Accept 1 to p2\. X-valent/).waitFor();
  await page.getByRole("button", { name: "Hide valencies" }).click();
  await move(page, /^Accept 1 to p2\. The valency is hidden/).waitFor();
});

test("the proof keeps them from deciding", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=flp", still);
  await page.getByRole("button", { name: "Let the adversary play" }).click();
  await page.locator(".game-rounds", { hasText: /^[2-9]$/ }).waitFor();
  await page.getByRole("button", { name: "Stop the adversary" }).click();
  const { processes } = await page.evaluate(() => globalThis.bivalent.view());
  assert.deepEqual(processes.map((it) => it.decided), [null, null, null]);
});
