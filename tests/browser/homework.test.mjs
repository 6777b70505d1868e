// Course questions about overlays, answered on the simple screen, from the home page and without editing the address.

import assert from "node:assert/strict";
import { test } from "node:test";
import { phone, runView } from "./support/story.mjs";
import { chromium } from "./support/support.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function start(t, options, algorithm) {
  const { open } = await chromium(t);
  const page = await open("", { simple: true, reducedMotion: "reduce", ...options });
  await page.locator("#skeleton").waitFor({ state: "detached" });
  await page.getByText("All algorithms", { exact: true }).click();
  await page.locator(".algorithm-groups a", { hasText: algorithm }).click();
  await page.locator(".id-space").waitFor();
  return page;
}

async function enter(page, fields) {
  await button(page, "Your own network").click();
  for (const [name, value] of Object.entries(fields)) await page.locator(`#parameter-${name}`).fill(value);
  await button(page, "Start with this network").click();
  await page.locator(".identifier-form").waitFor({ state: "detached" });
}

async function request(page, action, node, key) {
  await button(page, action).click();
  await page.getByLabel(/From node|Through node/).selectOption({ label: node });
  await page.locator(".key-field").fill(key);
  await page.keyboard.press("Enter");
}

const sentence = (page, hasText) => page.locator(".card-sentence", { hasText }).waitFor();

test("the base and width of Pastry are inferred, and each hop shows its entry", async (t) => {
  const page = await start(t, {}, "Pastry");
  await enter(page, { ids: "65A1FC, D13DA3, D4213F, D462BA, D467C4, D471F1", l: "2" });
  await request(page, "Look up", "65a1fc", "D46A1C");
  await sentence(page, "finds d467c4");
  assert.deepEqual(await page.locator(".hop .used .digits b").allTextContents(), ["d", "d4", "d46"]);
  await button(page, "Tables").click();
  await page.locator(".inspector caption", { hasText: "Leaf set" }).waitFor();
});

test("the route of a later request does not have the tables of a crashed node below it", async (t) => {
  const { open } = await chromium(t);
  const ids = "0010,0210,1020,1300,2001,2130,2210,2302,2320,2331,3110,3300";
  const page = await open(`#v1/pastry?n=12&ids=${ids}&do=ask.1.put.2211;20:crash.6;ask.1.get.1021&at=30`, { simple: true, reducedMotion: "reduce" });
  await page.locator(".route-title", { hasText: "1021" }).waitFor();
  assert.deepEqual((await runView(page)).overlay.cited, [6], "the lost key cites its holder");
  assert.deepEqual(await page.locator(".route-panel caption", { hasText: "2210:" }).allTextContents(), []);
});

test("a single node shows its fingers at once", async (t) => {
  const page = await start(t, {}, "Chord");
  await enter(page, { ids: "42" });
  await page.locator(".inspector td", { hasText: "[50, 58)" }).waitFor();
  assert.deepEqual(await page.locator(".card .lane-title").allTextContents(), ["one ordered ring", "correct delivery"]);
});

test("on a phone, a key moves to a node that joins through a chosen contact", async (t) => {
  const page = await start(t, { viewport: phone, touch: true }, "Chord");
  await enter(page, { ids: "0, 1, 3", keys: "1, 2, 6" });
  await page.locator(".id-held", { hasText: "K6" }).waitFor();
  await page.locator(".card .lane-title", { hasText: "retrievable data" }).waitFor();
  await request(page, "Join", "N1", "7");
  await page.waitForURL(/join-via\.1/);
  await sentence(page, "with a new lookup");
  await button(page, "Stabilize").click();
  await sentence(page, "finds N");
  assert.doesNotMatch(page.url(), /lookup/);
  await button(page, "Tables").click();
  await page.locator(".stored-keys", { hasText: "K6 at N7" }).waitFor();
  assert.deepEqual(await page.locator(".stored-keys span").allInnerTexts(), ["K1 at N1", "K2 at N3", "K6 at N7"]);
});
