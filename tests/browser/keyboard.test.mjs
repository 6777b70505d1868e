// A whole story without a pointer: a scenario is opened, broken, looked into, compared, noted and
// given away.

import assert from "node:assert/strict";
import { test } from "node:test";
import { click } from "./support/hand.mjs";
import { headerTab, openScenario } from "./support/navigation.mjs";
import { PAXOS, dialog, fragment, handle, inPlace, menu, opened, rewritten, step, stepIs, steppedTo } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, unsealed, until } from "./support/support.mjs";

/** Presses Tab until what has the focus fits a selector. */
async function tabTo(page, selector, key = "Tab") {
  for (let presses = 0; presses < 200; presses += 1) {
    const there = await page.evaluate((selector) => {
      const focused = document.activeElement;
      if (!focused?.matches(selector)) return false;
      const { width, height } = focused.getBoundingClientRect();
      return width > 0 && height > 0;
    }, selector);
    if (there) return;
    await page.keyboard.press(key);
  }
  assert.fail(`${selector} is not reached by ${key}`);
}

test("a story by keyboard alone", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { reducedMotion: "reduce" });

  // A scenario from the search.
  await page.keyboard.press("/");
  await page.locator(".switcher input:focus").waitFor();
  await page.keyboard.type("two proposers");
  await page.locator(".results .scenario").first().waitFor();
  await tabTo(page, ".results .scenario");
  const title = await page.evaluate(() =>
    document.activeElement.querySelector(".scenario-title").textContent);
  await page.keyboard.press("Enter");
  await dialog(page).waitFor({ state: "detached" });
  await until(async () => (await page.locator(".side .headline").innerText()) === title, "the scenario");

  // A few steps.
  await until(async () => (await step(page)) === 0, "its beginning");
  await page.keyboard.press("Shift+ArrowRight");
  await stepIs(page, 10);

  // A process crashes.
  await tabTo(page, '[data-process="1"] .body-of');
  await page.keyboard.press("Enter");
  await menu(page).waitFor();
  await tabTo(page, ".menu .buttons .button");
  await inPlace(page, () => page.keyboard.press("Enter"));
  await page.locator('[data-process="1"].status-crashed').waitFor();
  await rewritten(page, /11:crash\.1/);

  // The run goes on until somebody decides.
  await page.keyboard.press("u");
  await dialog(page).waitFor();
  await tabTo(page, "input[type=radio]:checked");
  await tabTo(page, ".button.primary");
  await page.keyboard.press("Enter");
  await dialog(page).waitFor({ state: "detached" });
  await until(async () => (await step(page)) > 11, "the run to go on");

  // A lane says why, and leads to what proves it.
  await tabTo(page, ".verdict-counts");
  await page.keyboard.press("Enter");
  await tabTo(page, ".lane-head", "Shift+Tab");
  await page.keyboard.press("Enter");
  await page.locator(".lane.lit").waitFor();
  assert.equal(
    await page.evaluate(() => document.activeElement.getAttribute("aria-expanded")),
    "true",
  );
  await page.keyboard.press("Escape");

  // An event is found, and its causes.
  await page.keyboard.press("v");
  await until(() => page.evaluate(() => document.activeElement.matches(".event-search")), "a field");
  await page.keyboard.type("crashes");
  // The run is another one since the crash, and its events are fetched anew.
  await page.locator('.event[data-step="11"]').waitFor();
  await until(async () => (await page.locator(".event").count()) < 5, "the others to be gone");
  await tabTo(page, ".event-list");
  await page.keyboard.press("Home");
  await page.keyboard.press("Enter");
  await stepIs(page, 11);
  await tabTo(page, ".place-second [role=tab]", "Shift+Tab");
  await page.keyboard.press("ArrowLeft");
  await until(
    async () => /What led to it/.test(await page.locator(".inspector").innerText()),
    "the event's causes",
  );

  // The branches.
  await page.keyboard.press("b");
  await dialog(page).waitFor();
  await tabTo(page, ".branch .row");
  await page.keyboard.press("Escape");
  await dialog(page).waitFor({ state: "detached" });

  // A note.
  await page.keyboard.press("n");
  await dialog(page).waitFor();
  await until(() => page.evaluate(() => document.activeElement.matches("textarea")), "a field");
  await page.keyboard.type("p1 falls here");
  await tabTo(page, ".button.primary");
  await page.keyboard.press("Enter");
  await page.locator(".notices .note").waitFor();

  // The link that says it all.
  await rewritten(page, /p1.falls.here/);
  await page.keyboard.press("s");
  await dialog(page).waitFor();
  await tabTo(page, ".link-field");
  const link = await until(() => page.evaluate(() => document.activeElement.value), "the link");
  assert.equal(decodeURIComponent(unsealed(new URL(link).hash)).replace(/&fig-view=[a-z,]+/, ""), await fragment(page));
  await page.keyboard.press("Escape");
  await dialog(page).waitFor({ state: "detached" });

  // Whoever opens it stands where the note was written.
  const second = await open(new URL(link).hash);
  await headerTab(second, "Workbench").press("Enter");
  await stepIs(second, 11);
  await second.locator('[data-process="1"].status-crashed').waitFor();
});

test("a view is made alone, and a division moved, by keyboard", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { reducedMotion: "reduce" });
  await tabTo(page, ".place-first .alone-button");
  await page.keyboard.press("Enter");
  await page.locator('.lecture').waitFor();
  await page.keyboard.press("Escape");
  await until(async () => (await page.locator(".lecture, .places[data-alone]").count()) === 0, "all views");
  await tabTo(page, ".divider");
  const value = () => page.evaluate(() => Number(document.activeElement.ariaValueNow));
  const before = await value();
  await page.keyboard.press("ArrowLeft");
  await until(async () => (await value()) === before - 1, "the line to move");
  await page.keyboard.press("Enter");
  await until(async () => (await value()) === before, "the line to be put back");
});

test("the focus is never lost when a sheet closes", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { reducedMotion: "reduce" });
  const button = page.locator(".timeline").getByRole("button", { name: "Run until" });
  await button.focus();
  const isBack = () => button.evaluate((button) => button === document.activeElement);
  await page.keyboard.press("Enter");
  await dialog(page).waitFor();
  await page.keyboard.press("Escape");
  await dialog(page).waitFor({ state: "detached" });
  await until(isBack, "the focus to be back");
  // Also where what is in the sheet closes it.
  await page.keyboard.press("Enter");
  await dialog(page).waitFor();
  await tabTo(page, ".button.primary");
  await page.keyboard.press("Enter");
  await dialog(page).waitFor({ state: "detached" });
  await until(isBack, "the focus to be back");
});

test("the space bar plays the run that was chosen under Scenarios", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { reducedMotion: "reduce" });
  await openScenario(page, "The shortest run");
  await page.locator("h1", { hasText: "The shortest run" }).waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.tagName), "H1");
  await stepIs(page, 0);
  await page.keyboard.press("Space");
  await until(async () => (await step(page)) > 0, "the run to go on");
  assert.equal(await dialog(page).count(), 0);
});

test("the keys that a menu prints work while it is open, and not in its fields", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await steppedTo(open, 2);
  await click(handle(page, 1));
  await menu(page).waitFor();
  await menu(page).locator("summary").first().click();
  await menu(page).locator("input, select").first().focus();
  await page.keyboard.press("c");
  assert.equal(await menu(page).count(), 1);
  await menu(page).locator("button.button").first().focus();
  await inPlace(page, () => page.keyboard.press("c"));
  await page.locator('[data-process="1"].status-crashed').waitFor();
  assert.equal(await menu(page).count(), 0);
  await page.locator(".token [role=button]").first().press("Enter");
  await menu(page).waitFor();
  await page.keyboard.press("d");
  await rewritten(page, /drop\./);
});

test("while a run is presented, a remote makes the screen black and back", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { reducedMotion: "reduce" });
  await page.keyboard.press("f");
  await page.locator('.lecture').waitFor();
  for (const key of ["b", "."]) {
    await page.keyboard.press(key);
    await page.locator(".black").waitFor();
    await page.keyboard.press(key);
    await page.locator(".black").waitFor({ state: "detached" });
  }
  await page.keyboard.press("PageDown");
  await until(() => page.evaluate(async () => (await globalThis.bivalent.view()).step > 0), "the first stop");
  assert.equal(await page.locator("dialog").count(), 0);
});

for (const simple of [true, false]) {
  test(`the keys that Help lists work ${simple ? "on the simple screen" : "in the workbench"}`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "#v1/raft?at=30", { reducedMotion: "reduce", panels: "", simple });
    const isAt = (expected) =>
      until(async () => (await page.evaluate(() => globalThis.bivalent.view())).step === expected, `step ${expected}`);
    for (const [key, expected] of [["ArrowLeft", 29], ["Home", 0], ["Shift+ArrowRight", 10], ["End", 30]]) {
      await page.keyboard.press(key);
      await isAt(expected);
    }
    for (const key of ["u", "b", "n", "/", "s", "?"]) {
      await page.keyboard.press(key);
      await dialog(page).waitFor();
      await page.keyboard.press("Escape");
      await dialog(page).waitFor({ state: "detached" });
    }
    await page.locator('[data-process="0"] .body-of').press("f");
    await page.locator(".lecture").waitFor();
    await page.keyboard.press("f");
    await page.locator(simple ? ".screen:not(.lecture)" : ".frame").waitFor();
    for (const [key, name] of [["x", "Next"], ["m", "Messages"], ["l", "Log"], ["v", "Events"]]) {
      await page.locator(".top .brand").press(key);
      await page.getByRole("tab", { name, exact: true, selected: true }).waitFor();
    }
    await isAt(30);
  });
}

test("keys with Alt, Ctrl or Meta are left to the browser, wherever the focus is", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, PAXOS, { reducedMotion: "reduce" });
  const taken = await page.evaluate(() => {
    const keys = ["ArrowLeft", "ArrowDown", "Home", "PageDown", "Enter", " ", "Delete", "f"];
    const isTaken = (target, options) => !target.dispatchEvent(new KeyboardEvent("keydown", { ...options, bubbles: true, cancelable: true }));
    const found = [];
    for (const target of document.querySelectorAll("[tabindex], button")) {
      for (const modifier of ["altKey", "ctrlKey", "metaKey"]) {
        found.push(...keys.filter((key) => isTaken(target, { key, [modifier]: true })).map((key) => `${modifier} ${key}`));
      }
    }
    return { found, plain: isTaken(document.body, { key: "ArrowRight" }) };
  });
  assert.deepEqual(taken, { found: [], plain: true });
});
