// PBFT in the hands of a person: traitors made and led by hand, the chart that fills vote by vote, and
// how a view comes about.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { explain, showView } from "./support/frame.mjs";
import { click, tap } from "./support/hand.mjs";
import { fragment, handle, inPlace, menu, opened, phone, process, rewritten, stepIs } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, slowly, until } from "./support/support.mjs";

const still = { reducedMotion: "reduce" };
const lane = (page, name) => page.locator(".lane", { hasText: name }).first();

/** Opens a run on a phone, where the diagram comes first, and switches to the network. */
async function onPhone(open, hash) {
  const page = await open(hash, { ...still, viewport: phone, touch: true });
  await showView(page, "Network");
  await process(page, 0).waitFor();
  return page;
}

/** Opens a group of the menu. */
async function group(page, name) {
  const summary = menu(page).locator("summary", { hasText: name });
  await summary.click();
  return summary.locator("xpath=..");
}

/** Turns a process by its menu. */
async function turned(page, id, conduct) {
  await click(handle(page, id));
  const turning = await group(page, /Make it Byzantine|Byzantine behaviour/);
  await turning.getByRole("button", { name: conduct, exact: true }).click();
  await until(
    () => process(page, id).evaluate((node) => node.classList.contains("traitor")),
    `p${id} to be shown as a traitor`,
  );
}

test("a primary is turned and tells one backup something else; the others agree all the same", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?n=6&clients=2&jitter=0", still);
  await turned(page, 0, "forged by hand");
  await stepIs(page, 1);
  assert.equal(await process(page, 0).locator("polygon.body").count(), 1, "its outline is jagged");
  assert.equal(await process(page, 1).locator("polygon.body").count(), 0);
  assert.match(await handle(page, 0).getAttribute("aria-label"), /Byzantine: forged by hand/);
  // With the focus on the process, arrow keys would move it.
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowRight");
  await stepIs(page, 3);

  // What stands beside it is not changed by what one receiver is told.
  await click(page.locator('[data-message="0-3"] .body-of'), { force: true });
  const form = menu(page).locator(".forge form", { hasText: /(?<!attached )request of client/ });
  await form.locator("input").fill("4");
  await form.getByRole("button", { name: "Forge" }).click();
  await rewritten(page, /forge\.0-3\.request\.4/);
  await page.locator('[data-message="0-3"].forged .jagged').waitFor();
  assert.equal(await page.locator('[data-message="0-1"].forged').count(), 0);
  await page.keyboard.press("Escape");
  await page.evaluate(() => document.activeElement.blur());
  for (let i = 0; i < 12; i += 1) await page.keyboard.press("Shift+ArrowRight");
  await until(
    async () => /holds/.test(await lane(page, "termination").innerText()),
    "both requests to be answered",
  );
  assert.match(await lane(page, "agreement").innerText(), /holds/);
  assert.match(await fragment(page), /do=turn\.0\.hand;4:forge\.0-3\.request\.4/);
});

test("the row of actions makes a replica Byzantine and explains each behaviour", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pbft?n=5&clients=1", still);
  await page.getByRole("button", { name: "Byzantine faults" }).click();
  await menu(page).getByText("Sends nothing, so it looks crashed.").waitFor();
  await menu(page).getByText("This run assumes at most 1 Byzantine among 4 replicas.").waitFor();
  await accessible(page);
  await menu(page).getByRole("button", { name: "p2", exact: true }).click();
  await menu(page).getByRole("button", { name: "silent", exact: true }).click();
  await rewritten(page, /turn\.2\.silent/);
});

test("what others signed is shown as what it is: to be copied or withheld, never changed", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?do=cut.4-0;turn.1.hand&at=7", still);
  await stepIs(page, 7);
  const passedOn = page.locator('[data-message^="1-"]', { hasText: "request" }).first();
  await passedOn.locator(".body-of").click({ force: true });
  const seals = menu(page).locator(".seals");
  await seals.waitFor();
  assert.match(await seals.innerText(), /value and read-only signed by p4\. p1 lacks that key/);
  assert.equal(await menu(page).locator(".forge form").count(), 0, "nothing of it can be forged");
  await accessible(page);
});

test("one traitor more than is tolerated: the page says so before it is made, and before anything breaks", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?n=6&clients=2", still);
  await explain(page, "assumptions");
  await page.getByText("n = 4, f = 1, Byzantine so far 0").first().waitFor();
  await page.locator(".verdict-counts").click();
  // By keyboard alone.
  await handle(page, 0).focus();
  await page.keyboard.press("Enter");
  await menu(page).locator("summary", { hasText: "Make it Byzantine" }).focus();
  await page.keyboard.press("Enter");
  const alone = menu(page).getByRole("button", { name: "colludes", exact: true });
  await alone.waitFor();
  assert.equal(await menu(page).locator(".warning").count(), 0, "one is tolerated");
  await menu(page).getByLabel("p1", { exact: true }).focus();
  await page.keyboard.press("Space");
  const warning = menu(page).locator(".warning");
  await warning.waitFor();
  assert.match(await warning.innerText(), /2 Byzantine processes, but f = 1/);
  await alone.focus();
  await inPlace(page, () => page.keyboard.press("Enter"));
  await rewritten(page, /turn\.0-1\.collude/);
  await page.locator(".premises.warning", { hasText: "Safety is not guaranteed" }).waitFor();
  assert.match(await lane(page, "agreement").innerText(), /holds/);
});

test("the focus stays on a way to misbehave while it is learnt late which of them suit", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?n=6&clients=2", { ...still, before: slowly });
  await page.evaluate(() => (globalThis.late = 1500));
  await handle(page, 0).focus();
  await page.keyboard.press("Enter");
  await menu(page).locator("summary", { hasText: "Make it Byzantine" }).focus();
  await page.keyboard.press("Enter");
  const deeds = menu(page).locator(".buttons").filter({ hasText: "colludes" }).getByRole("button");
  const listed = await deeds.count();
  await menu(page).getByRole("button", { name: "colludes", exact: true }).focus();
  await until(async () => (await deeds.count()) < listed, "what does not suit to go");
  await page.keyboard.press("Enter");
  await rewritten(page, /turn\.0\.collude/);
});

test("a finger sends an old message again", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const hash = "#v1/pbft?requests=2&do=turn.2.hand&at=12";
  const page = await onPhone(open, hash);
  await stepIs(page, 12);
  await tap(handle(page, 2));
  const replay = await group(page, "Replay an old message");
  await replay.locator("select").first().selectOption({ index: 0 });
  await replay.locator("select").nth(1).selectOption({ label: "p3" });
  await replay.getByRole("button", { name: "Send" }).tap();
  await rewritten(page, /13:replay\.[\d-]+\.3/);
});

test("the chart fills vote by vote, and tells how a view came about", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?requests=3&do=13:crash.0;58:recover.0&at=5", still);
  await stepIs(page, 5);
  await showView(page, "Phases");
  const chart = page.locator(".phases");
  const says = (text) => chart.locator("li", { hasText: text }).waitFor({ state: "attached" });
  await says(/p2 .* 3 of 3 Prepare votes \(p0, p2 and p1\)/);
  await says(/p3 .* 2 of 3 Prepare votes/);
  assert.equal(await chart.locator(".phases-tally.is-full").count(), 1);
  assert.equal(await chart.locator(".phases-band").count(), 0, "nobody has asked for another view");
  const { height } = await chart.locator("svg[aria-hidden]").last().boundingBox();

  await page.evaluate(() => globalThis.bivalent.seek(65));
  await chart.getByText(/p1 keeps X/).waitFor();
  await says(/In view 1, p3 reports X/);
  assert.equal((await chart.locator("svg[aria-hidden]").last().boundingBox()).height, height);
  await accessible(page);
  await showView(page, "Messages");
  await page.locator(".matrix .price", { hasText: "2n² − n + 1 = 29" }).waitFor();
});

test("on a phone, in Chinese and in the dark the log is shown below the diagram", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pbft?do=13:crash.0&at=12", {
    ...still, viewport: phone, touch: true, language: "zh-CN", theme: "dark",
  });
  await stepIs(page, 12);
  await showView(page, "日志");
  await page.locator(".log-grid .log-entry").first().waitFor();
  await page.locator(".ledger", { hasText: "已准备" }).waitFor();
  await accessible(page);
});

test("on a phone what is opened in the menu is in sight, and only who can do something is asked for it", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await onPhone(open, "#v1/pbft?at=3");
  await stepIs(page, 3);
  await tap(handle(page, 1));
  const turning = await group(page, "Make it Byzantine");
  const isSeen = async (it) => {
    const { y, height } = await it.boundingBox();
    return y >= 0 && y + height <= phone.height;
  };
  await until(() => isSeen(turning.getByRole("button", { name: "silent" })), "the first ways to misbehave");
  await until(() => isSeen(menu(page).locator(".sheet-head")), "the way out");
  assert.equal(await menu(page).locator(".offers").count(), 0, "a replica is asked nothing");
  await page.keyboard.press("Escape");
  await tap(handle(page, 4));
  await menu(page).locator(".offers").getByRole("button").first().waitFor();
});

test("in the chart, a mark leads to its step, and an arrow opens its menu", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/pbft?at=12", still);
  await showView(page, "Phases");
  await click(page.locator('.phases-tally[data-step="5"]').first());
  await stepIs(page, 5);

  await click(page.locator('[data-arrow="0-3"]'), { force: true });
  await page.locator(".arrow-menu").getByRole("button", { name: /^Drop/ }).click();
  await rewritten(page, /drop\.0-3/);
});

test("after the lie has failed, a button plays the view change until both clients are answered", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?algorithm=pbft", { ...still, simple: true });
  await page.getByRole("button", { name: "Make Byzantine" }).click();
  await page.locator(".sentence", { hasText: "p5 still waits" }).waitFor();
  assert.equal(await page.locator(".phases-band").count(), 0);

  await page.getByRole("button", { name: "Play the view change" }).click();
  await page.locator(".sentence", { hasText: "Every client has its answer" }).waitFor();
  await page.locator(".phases").getByText(/p1 keeps X/).waitFor();
});
