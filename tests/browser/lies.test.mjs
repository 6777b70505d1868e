// The lie: clicks choose what a Byzantine replica's messages say, and one button sends them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { chromium } from "./support/support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const token = (page, id, state = "") => page.locator(`[data-message="${id}"]${state}`);
const says = (page, hasText) => page.locator(".sentence", { hasText }).waitFor();

test("two lies split the replicas of a small quorum, and one does not", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=pbft-small-quorum", STILL);
  await says(page, "Click your messages");
  const before = await token(page, "0-3").getAttribute("transform");

  await token(page, "0-3").click();
  await says(page, "Your lies: Y to p3.");
  await page.locator(".callout", { hasText: "Click to withhold" }).waitFor();
  assert.equal(await token(page, "0-3", ".is-lie").getAttribute("transform"), before);
  await accessible(page);
  await button(page, "Send").click();
  await says(page, "Only one backup heard Y");

  await button(page, "Try again").click();
  await says(page, "Click your messages");
  await token(page, "0-1").click();
  await token(page, "0-1", ".is-lie").click();
  await says(page, "Your lies: nothing to p1.");
  await button(page, "Undo").click();
  await says(page, "Click your messages");

  await button(page, "Hint").click();
  await token(page, "0-2", ".hinted").click();
  await token(page, "0-3", ".hinted").getByRole("button").press("Space");
  await says(page, "Your lies: Y to p2, Y to p3.");
  await button(page, "Send").click();
  await says(page, "Honest replicas executed different requests.");
  await page.getByRole("button", { name: /^p1,.*executed X first/ }).waitFor();
  await page.getByRole("button", { name: /^p3,.*executed Y first/ }).waitFor();
});
