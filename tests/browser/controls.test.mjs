// Ordinary gestures that a control could take for others, and what a card says after them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { click } from "./support/hand.mjs";
import { chooseTab } from "./support/navigation.mjs";
import { openShare } from "./support/sharing.mjs";
import { dialog, handle, opened, runView } from "./support/story.mjs";
import { chromium, until } from "./support/support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };

test("a double click crashes a process once", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?at=3", STILL);
  await handle(page, 3).dblclick();
  await page.locator('[data-process="3"].status-crashed').waitFor();
  assert.equal((await runView(page)).screen.acted.length, 1);
  assert.equal(await page.locator(".toast").count(), 0);
});

test("a click on the backdrop closes a dialog, but a selection that ends there does not", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?at=3", STILL);
  const share = await openShare(page);
  await share.locator(".link-field").hover();
  await page.mouse.down();
  await page.mouse.move(5, 5);
  await page.mouse.up();
  await runView(page);
  assert.equal(await dialog(page).count(), 1);

  await page.mouse.click(5, 5);
  await dialog(page).waitFor({ state: "detached" });
});

test("a presentation ignores the rules of the challenge that it hides", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?exercise=pbft-equivocate", STILL);
  await chooseTab(page, "Workbench");
  await page.getByRole("button", { name: "Present" }).click();
  await click(page.locator('.card [data-process="1"] .body-of'));
  await until(async () => (await runView(page)).link.includes("crash.1"), "the crash");
});

test("a built-in exercise follows the page's language", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=one-disk", STILL);
  await page.locator(".question h2", { hasText: /[a-z]{4}/ }).waitFor();
  await page.getByRole("button", { name: "中文" }).click();
  await page.locator(".question h2", { hasText: /\p{Script=Han}/u }).waitFor();
});

test("One-Hop's card calls its assumptions what other cards do", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/one-hop?n=8&joins=20,40&do=ask.6.join;ask.7.join&at=2", STILL);
  await page.locator(".card .lane-head", { hasText: /^assumptions/i }).waitFor();
});
