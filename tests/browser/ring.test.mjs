// Small overlays in the page, used as a student would use them for homework.

import assert from "node:assert/strict";
import { test } from "node:test";
import { clickAt } from "./support/hand.mjs";
import { inPlace, outcomeReached, phone, playedOn } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium } from "./support/support.mjs";

const button = (scope, name) => scope.getByRole("button", { name, exact: true });
const node = (page, name) => page.locator(".process").filter({ has: page.locator(".process-name", { hasText: new RegExp(`^${name}$`) }) });
const fingers = (page) => page.locator(".peer-table").first().locator(".node-entry").allInnerTexts();

const playFast = (page) => page.locator(".speed select").selectOption({ index: 4 });

async function select(page, name) {
  await node(page, name).locator(".body").click({ force: true });
  await page.locator(".inspector h2", { hasText: name }).waitFor({ state: "attached" });
}

test("a student enters a ring, reads a table and a path, and repairs a crash", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/chord?n=4", { panels: "" });
  await playFast(page);
  await button(page, "Settings").click();
  const ids = page.getByLabel("identifiers", { exact: true });
  await page.locator("#parameter-bits").fill("6");
  await ids.fill("0, 4, 7, 12, 32, 64");
  await ids.press("Enter");
  assert.match(await page.locator(".identifier-form [role=alert]").innerText(), /64 is not an identifier.*0 to 63/);
  await ids.fill("0, 4, 7, 12, 32, 50");
  await ids.press("Enter");
  await ids.waitFor({ state: "detached" });

  await select(page, "N7");
  assert.deepEqual(await fingers(page), ["N12", "N12", "N12", "N32", "N32", "N50"]);
  await page.keyboard.press("Escape");
  await button(page, "Look up").click();
  const key = page.getByLabel("Key", { exact: true });
  await key.fill("99");
  await key.press("Enter");
  assert.equal(await page.locator(".key-form [role=alert]").innerText(), "Enter a number from 0 to 63.");
  await key.fill("3");
  await playedOn(page, () => key.press("Enter"));
  await page.locator(".lookup-path", { hasText: /N7 → N50 → N0.*result: N4/ }).waitFor();
  await outcomeReached(page);

  await select(page, "N12");
  await page.keyboard.press("Escape");
  await inPlace(page, () => button(page, "Crash N12").click());
  await page.locator('.id-space[aria-label*="Keys 8–12: no owner"]').waitFor();
  await playedOn(page, () => button(page, "Stabilize").click());
  // The timeouts that reveal the crash come after the outcome.
  await outcomeReached(page);
  await page.locator(".timeline").getByRole("button", { name: /^Play/ }).click();
  await page.locator(".id-space .id-pointer.id-dead").waitFor({ state: "detached" });
});

async function lookUp(page, from, key) {
  await button(page, "Look up").click();
  await page.getByLabel("From node").selectOption({ label: from });
  const field = page.getByLabel("Key", { exact: true });
  await field.fill(key);
  await playedOn(page, () => field.press("Enter"));
}

test("a wrong answer to a lookup is not green", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/chord?ids=0,4,7,12,32,50&joins=45&do=ask.6.join;10:ask.1.lookup.20&at=10", { panels: "" });
  await page.locator(".lookup-path", { hasText: "Lookup of 20: N4; in progress" }).waitFor();
  await playFast(page);
  await lookUp(page, "N0", "40");
  await page.locator(".lookup-path", { hasText: /Lookup of 40.*result: N50, but the owner is N45/ }).waitFor();
  const style = (selector, property) => page.locator(selector).first().evaluate((it, name) => getComputedStyle(it)[name], property);
  const colours = [await style(".lookup-path", "color"), await style(".id-result", "stroke"), await style(".id-hop .id-line", "stroke")];
  assert.deepEqual(colours, Array(3).fill(await style(".id-stripe", "stroke")), "they have the colour of conflicts");
});

test("a dropped lookup breaks an assumption, and the summary calls it that", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/chord?ids=8,24,40&do=ask.0.lookup.20;drop.0-1&at=30", { panels: "" });
  assert.match(await page.locator(".premises").innerText(), /^Assumption broken at step 3/);
  assert.match(await page.locator(".verdict-counts").textContent(), /1 broken/);
});

test("on a phone, the ring, a node's table and the verdicts are on one screen", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/chord?ids=0,4,7,12,32,50", { viewport: phone, touch: true, reducedMotion: "reduce", panels: "" });
  await select(page, "N7");
  assert.equal(await page.locator(".menu").count(), 0, "the first tap only selects");
  const [ring, table, status] = await Promise.all(
    [".id-space", ".peer-table", ".status-line"].map((selector) => page.locator(selector).first().boundingBox()),
  );
  assert.ok(ring.y > 0 && ring.y + ring.height <= table.y && table.y + table.height <= status.y + 1);
  assert.ok(status.y + status.height <= phone.height);
});

test("a free identifier is chosen with the keyboard or the pointer, and a node joins there", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/chord?ids=8,24,40", { panels: "" });
  await playFast(page);
  const ring = page.locator("[data-key] [role=button]");
  await ring.press("ArrowLeft");
  await page.locator('[data-key="63"]').waitFor();
  await ring.press("Enter");
  await page.getByRole("dialog", { name: "Identifier 63" }).waitFor();
  await page.keyboard.press("Escape");

  const radius = Number(await ring.getAttribute("r"));
  const { x, y, width, height } = await ring.boundingBox();
  await clickAt(page, { x: x + width / 2 - radius, y: y + height / 2 });
  await playedOn(page, () => button(page, "Join here, as a node with identifier 48").click());
  await node(page, "N48").and(page.locator(":not(.outside)")).waitFor();
});

test("a node that is added to Pastry stays in view, with the suppliers of its rows", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=pastry", { simple: true, reducedMotion: "reduce" });
  await button(page, "Add a node").click();
  const sentence = await page.locator(".card-sentence", { hasText: "copied its tables from" }).innerText();
  const suppliers = new Set(await page.locator(".join-tables .used .digits").allInnerTexts());
  assert.ok(suppliers.size > 1, "the route has several nodes");
  for (const name of suppliers) assert.ok(sentence.includes(name), `${sentence} lacks ${name}`);
  await page.locator(".id-supply", { hasText: "gives row 0" }).waitFor();
});
