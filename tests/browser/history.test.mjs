// The browser's way back: to the run that was left for a lesson, out of a menu, and home.

import assert from "node:assert/strict";
import { test } from "node:test";
import { click } from "./support/hand.mjs";
import { chooseTab, openList } from "./support/navigation.mjs";
import { crashed, opened, phone, runView } from "./support/story.mjs";
import { chromium, until } from "./support/support.mjs";

const link = (page) => page.evaluate(() => globalThis.bivalent.link());
const isDown = (page) => page.locator('[data-process="1"].status-crashed');
/** Goes back as the browser's button does, also where the page has written its address a moment ago. */
const back = (page) => page.evaluate(() => history.back());
const beat = (page) => page.locator(".lesson-beat h1");

test("the way back leads from a lesson to the run that was open, with all that was done in it", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?n=3", { reducedMotion: "reduce" });
  await crashed(page, 1);
  const before = await link(page);
  await openList(page, "Lessons");
  await page.locator(".course-path button", { hasText: "Logical clocks" }).click();
  await beat(page).waitFor();
  // The previous run stays until the engine for the lesson has loaded.
  await isDown(page).waitFor({ state: "detached" });
  await page.locator(".lesson-next").click();
  await until(() => page.url().endsWith("beat=events"), "the next part's address");

  await back(page);
  await isDown(page).waitFor();
  assert.equal(await page.locator(".lesson").count(), 0);
  assert.equal(await link(page), before);

  await page.goForward();
  await beat(page).waitFor();
  assert.match(page.url(), /lesson=clocks&beat=events$/, "the lesson where it was left");
});

test("the way back leads from a lesson to the first page, and closes a menu before it leads anywhere", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "", { panels: "", viewport: phone, touch: true, reducedMotion: "reduce" });
  const start = page.url();
  await page.locator(".top-more").tap();
  await page.locator(".top-menu").waitFor();
  await back(page);
  await page.locator(".top-menu").waitFor({ state: "detached" });
  assert.equal(page.url(), start);

  const puzzle = await link(page);
  await chooseTab(page, "Lessons");
  await page.locator(".course-path button", { hasText: "Logical clocks" }).tap();
  await beat(page).waitFor();
  await back(page);
  await beat(page).waitFor({ state: "detached" });
  // The engine may still be opening the lesson's run.
  await runView(page);
  await page.locator(".home").waitFor();
  await page.locator(".course-path").waitFor();
  assert.match(page.url(), /\?tab=lessons$/, "the list has an address");
  await back(page);
  await page.locator("dialog").waitFor({ state: "detached" });
  assert.equal(page.url(), start);
  assert.equal(await link(page), puzzle);
});

test("a lesson that arrives after the user has gone back changes nothing", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?n=3", { reducedMotion: "reduce" });
  await crashed(page, 1);
  const before = await link(page);
  await openList(page, "Lessons");
  // Holds the lesson's bytes back. Once they are released, the page handles them before its next task.
  await page.evaluate(() => {
    const read = Response.prototype.arrayBuffer;
    Response.prototype.arrayBuffer = async function () {
      const bytes = await read.call(this);
      if (this.url.includes("/lessons/clocks.")) await new Promise((resolve) => (globalThis.release = resolve));
      return bytes;
    };
  });
  await page.locator(".course-path button", { hasText: "Logical clocks" }).click();
  await until(() => page.evaluate(() => "release" in globalThis), "the lesson's file");
  await back(page);
  await until(() => !page.url().includes("lesson="), "the run's address");

  await page.evaluate(() => globalThis.release());
  await runView(page);
  assert.equal(await link(page), before);
  assert.doesNotMatch(page.url(), /lesson=/);
});

test("the name of the page leads home, where two clicks violate agreement", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?at=3");
  await page.getByRole("link", { name: "Bivalent" }).click();
  await page.getByRole("heading", { name: "Make them disagree." }).waitFor();
  await page.getByRole("button", { name: "Try it yourself" }).click();
  await page.getByText("Time stands still").waitFor();
  await click(page.locator('[data-message="0-2"] .body-of'));
  await page.locator(".sentence.is-solved").waitFor();
  await back(page);
  await page.locator('[data-process="3"]').waitFor();
  assert.match(page.url(), /#v1\/pbft/);
});

test("a link opens its own run after a history was dropped into the same tab", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?n=3", { reducedMotion: "reduce" });
  await crashed(page, 1);
  const before = await link(page);
  await page.evaluate(() => {
    const history = "{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n";
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([history], "history.edn"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await page.locator(".lab-places").waitFor();
  await page.evaluate((address) => location.assign(new URL(address).hash), before);
  await isDown(page).waitFor();
  assert.equal(await link(page), before);
});
