// What a click on a property shows in Free play.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { handle, opened, phone, runView } from "./support/story.mjs";
import { chromium, ready, until } from "./support/support.mjs";

const STILL = { simple: true, reducedMotion: "reduce" };

const badge = (page, hasText) => page.locator("#app .card .lane-head:not(#skeleton *)", { hasText });

/** Opens Paxos, crashes p2, and waits for the result. */
async function afterCrash(open, options = {}) {
  const page = await opened(open, "?algorithm=paxos", { ...STILL, ...options });
  await ready(page);
  await handle(page, 2).click();
  await page.locator(".sentence.is-survived").waitFor();
  return page;
}

test("validity leads to another algorithm's run that breaks it, and Back returns to the visitor's own", async (t) => {
  const { open } = await chromium(t);
  const page = await afterCrash(open, { viewport: phone });
  const { link } = await runView(page);

  await badge(page, "validity").click();
  const offer = page.locator(".breaking-run");
  assert.match(await offer.innerText(), /No scenario of Paxos .* not a proof\. Another algorithm, Naive consensus,/);
  await accessible(page);
  await offer.getByRole("button").click();
  await until(async () => (await runView(page)).scenario === "unanimous-or-nothing", "the other run");
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await badge(page, /validity.*violated/).waitFor();

  await page.goBack();
  await until(async () => (await runView(page)).link === link, "the visitor's run");
  await page.getByRole("button", { name: "Undo", exact: true }).click();
  await page.locator('[data-process="2"]:not(.status-crashed)').waitFor();
});

test("a challenge offers no other run", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=chord-false-suspicion", STILL);
  await badge(page).first().click();
  await page.locator(".explanation").waitFor();
  assert.equal(await page.locator(".breaking-run").count(), 0);
});

test("a tick for the survivors is read and explained as one that holds", async (t) => {
  const { open } = await chromium(t);
  const page = await afterCrash(open);
  await page.getByRole("button", { name: "termination holds for survivors" }).click();
  assert.match(await page.locator(".explanation .lane-why").innerText(), /^Every running process is done/);
});

test("only a property that has failed draws red rings", async (t) => {
  const { open } = await chromium(t);
  const page = await afterCrash(open);
  await badge(page, "agreement").click();
  await page.locator(".explanation .chip").first().waitFor();
  assert.equal(await page.locator(".witness-ring").count(), 0);

  const failed = await opened(open, "#v1/attempts?n=3&rule=first&at=6", STILL);
  await ready(failed);
  await badge(failed, /agreement.*violated/).click();
  await failed.locator(".explanation .chip").first().click();
  await until(async () => (await runView(failed)).step < 6, "the first step of the evidence");
  await failed.locator(".witness-ring").first().waitFor();
});
