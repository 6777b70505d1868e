// The challenges about histories, and the stars that the switcher shows for them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { centreOf, click, drag } from "./support/hand.mjs";
import { chromium, until } from "./support/support.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true }).first();
const bar = (page, index) => page.locator(`[data-place="${index}"]`);
const sentence = (page, kind, hasText) => page.locator(`.sentence.is-${kind}`, { hasText }).waitFor();

/** Drags an operation along its line, to the time of another. */
async function slide(page, index, other) {
  await drag(page, await centreOf(bar(page, index)), await centreOf(bar(page, other)));
}

test("the ladder of linearizability is won on the picture, and the switcher counts its stars", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { simple: true, reducedMotion: "reduce" });
  await page.locator("#skeleton").waitFor({ state: "detached" });
  await page.locator('[data-algorithm="history"]').click();
  await sentence(page, "watching", "Drag an operation");

  await slide(page, 2, 1);
  await sentence(page, "missed", "Client 2 read 0 after 1 had been written.");
  assert.equal(await page.locator(".lab-may").count(), 0, "the permitted results give the answer");
  assert.equal(await page.locator(".lab-room p", { hasText: "must come before" }).count(), 2, "the reason for the miss");
  assert.equal(await page.getByText("in this order").count(), 0);
  await accessible(page);

  await button(page, "Try again").click();
  await button(page, "Hint").click();
  await page.locator(".lab-bar.hinted").focus();
  for (let presses = 0; presses < 14; presses += 1) await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Enter");
  await sentence(page, "solved", "overlaps the write");
  await until(() => page.url().includes("exercise=history-stale-read#v1/history"), "the address of the win");
  const win = page.url();
  await page.reload();

  await button(page, "Next challenge").click();
  await sentence(page, "watching", "Sequentially consistent:");
  await button(page, "Hint").click();
  await button(page, "Show me").click();
  await button(page, "Try it yourself").waitFor();

  await page.getByRole("button", { name: /^Challenge 3/ }).click();
  await sentence(page, "watching", "The registers a and b");
  await click(bar(page, 3));
  await sentence(page, "watching", "Make another move.");
  await click(bar(page, 5));
  await sentence(page, "solved", "one order for all clients");

  await page.keyboard.press("/");
  await page.locator(".star-total", { hasText: /^2 of \d+ solved$/ }).waitFor();
  const entry = page.locator('.algorithm-groups a[title="2 of 3 solved"]', { hasText: "Linearizability" });
  assert.equal(await entry.locator(".is-solved").count(), 2);
  await accessible(page);

  const reader = await open(win.slice(win.indexOf("?")), { simple: true });
  await reader.getByText("They solve the challenge").waitFor();
  await button(reader, "Try the challenge yourself").click();
  await sentence(reader, "watching", "Drag an operation");
});
