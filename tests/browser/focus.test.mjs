// The Quorums view, the views that lessons and stops open, presenting, and the keyboard focus.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { showView } from "./support/frame.mjs";
import { headerTab } from "./support/navigation.mjs";
import { goToPart, playPart } from "./support/lesson.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const still = { reducedMotion: "reduce", panels: "" };
const laptop = { ...still, viewport: { width: 1280, height: 720 } };
const openTab = (page, name) => page.getByRole("tab", { name, exact: true, selected: true }).waitFor();
const hasFocus = (page, selector) =>
  until(() => page.evaluate((it) => document.activeElement.matches(it), selector), `the focus on ${selector}`);

test("n and f change only the picture, and Run it opens the violation that it predicts", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pbft?at=1", still);
  const picture = (name) => page.locator(".quorums").getByRole("img", { name }).waitFor();
  const link = () => page.evaluate(() => globalThis.bivalent.link());
  await picture(/^n = 4, f = 1\..*n − 3f = 1\..*cannot both/);
  await accessible(page);
  const before = await link();
  await page.getByRole("button", { name: "Increase f" }).click();
  await picture(/^n = 5, f = 2\..*n − 3f = −1\..*can both/);
  assert.equal(await link(), before);
  await page.getByRole("button", { name: "Run it: n = 5, f = 2" }).click();
  await until(async () => (await link()).includes("collude"), "the run");
  const verdict = await page.evaluate(async () => {
    await globalThis.bivalent.seek(125);
    return (await globalThis.bivalent.view()).lanes.find((it) => it.name === "agreement").verdict;
  });
  assert.equal(verdict, "violated");
});

test("a lesson part opens its view, and the reader's own tab lasts until the next part", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=liars&beat=why", still);
  await openTab(page, "Quorums");
  await page.getByRole("tab", { name: "Network" }).click();
  await playPart(page);
  await openTab(page, "Network");
  await page.locator(".lesson-next.primary").click();
  await openTab(page, "Phases");
  await goToPart(page, "liars", "three-generals");
  await page.locator(".card .diagram").waitFor();
  assert.equal(await page.locator(".program").count(), 0, "the generals are not shown as source code");
});

test("a stop opens its view, unless the user has chosen a tab in that pane", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pbft?requests=3&name=view-change&do=13:crash.0;58:recover.0&at=12", still);
  await openTab(page, "Quorums");
  await page.keyboard.press("ArrowRight");
  await openTab(page, "Phases");
  await showView(page, "Network");
  await page.evaluate(() => globalThis.bivalent.seek(31));
  await page.locator(".where", { hasText: "31" }).waitFor();
  await openTab(page, "Network");
});

test("presenting keeps the network, the logs and the caption", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?name=first-leader&at=16", laptop);
  await page.locator(".where", { hasText: "16" }).waitFor();
  await page.keyboard.press("f");
  await page.locator(".lecture .sentence", { hasText: "commitIndex becomes 2" }).waitFor();
  for (const part of [".stage-drawing", ".ledger", ".sentence"]) {
    const { x, y, width, height } = await page.locator(`.lecture ${part}`).first().boundingBox();
    assert.ok(width > 400 && x + width <= 1281 && y + height <= 721, `${part} is in view`);
  }
});

test("the search opens the part of a lesson", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/raft?at=1", still);
  await openTab(page, "Log");
  await page.keyboard.press("/");
  await page.getByRole("searchbox").fill("partitioned follower higher term");
  await page.getByRole("button", { name: /Disruptive servers/ }).click();
  await page.locator(".lesson-beat h1", { hasText: "Disruptive servers" }).waitFor();
});

test("a few keys lead from the home page to an injected bug, and no action loses the focus", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?home", still);
  await page.locator(".top .skip").press("Enter");
  await hasFocus(page, ".tiles a");
  await page.locator('[data-algorithm="raft"]').press("Enter");
  await hasFocus(page, ".screen-head h1");
  await headerTab(page, "Workbench").press("Enter");
  await page.getByRole("button", { name: "Skip to the actions" }).press("Enter");
  await hasFocus(page, ".actions button");
  await page.locator(".scenarios-button").press("Enter");
  await hasFocus(page, ".scenario-list input");
  await page.keyboard.type("forget-vote");
  await page.getByRole("button", { name: /^(Add bug|Switch clause off):/ }).first().press("Enter");
  await page.locator(".actions .broken-rule").waitFor();
  await page.locator(".scenario-list").waitFor({ state: "detached" });
  await hasFocus(page, ".scenarios-button");

  const lesson = await open("?lesson=clocks&beat=total", still);
  await lesson.locator(".answer").first().press("Enter");
  await lesson.locator(".reveal").waitFor();
  await hasFocus(lesson, ".lesson :not(:disabled)");
});

test("an exercise shows its title, and offers the next once it is answered", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=receipt-number", still);
  const title = page.locator(".question-head > span");
  await until(async () => (await title.innerText()) !== "Question", "its title");
  assert.equal(await page.locator(".next-exercise").count(), 0);
  await page.locator(".question input").fill("1");
  await page.keyboard.press("Enter");
  const next = (await page.locator(".next-exercise").innerText()).replace("Next exercise: ", "");
  await page.locator(".next-exercise").click();
  await title.filter({ hasText: next }).waitFor();
});
