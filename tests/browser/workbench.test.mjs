// Building a scenario of one's own in the workbench.

import assert from "node:assert/strict";
import { test } from "node:test";
import { click } from "./support/hand.mjs";
import { act, handle, inPlace, menu, opened, outcomeReached, playedOn, runView, stepIs } from "./support/story.mjs";
import { chromium, until } from "./support/support.mjs";

test("a teacher lets an accept reach one acceptor, and another value is chosen", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "#v1/paxos?proposers=1&backoff=on&name=opening&at=8");
  await page.locator(".gestures", { hasText: "for its menu" }).waitFor();
  await page.locator(".speed select").selectOption({ index: 4 });

  await click(page.locator('[data-message="0-8"] .body-of'), { force: true });
  await inPlace(page, () => act(page, "Drop all but this one"), 4);
  await click(handle(page, 4));
  assert.equal(await menu(page).locator("select option:checked").innerText(), "Y");
  await playedOn(page, () => act(page, "propose a value"));

  await outcomeReached(page);
  await page.getByText("Y is chosen instead of X.").first().waitFor();
  assert.match((await runView(page)).link, /&do=9:(drop\.0-\d+;){4}ask\.4\.propose\.2&/);

  await page.keyboard.press("Control+z");
  await stepIs(page, 12);
  await page.keyboard.press("Control+z");
  await stepIs(page, 8);
});

test("an action from a menu that has interrupted playback plays on to its outcome", async (t) => {
  const { open } = await chromium(t);
  // This run never ends and has no stops, so only the menu can pause it.
  const page = await opened(open, "#v1/raft?n=3");
  await page.locator(".timeline").getByRole("button", { name: /^Play/ }).click();
  await page.locator(".timeline").getByRole("button", { name: /^Pause/ }).waitFor();
  await click(handle(page, 2));
  await act(page, "Crash");
  await until(async () => {
    const { outcome, step } = await runView(page);
    return outcome && step >= outcome.step;
  }, "the outcome");
});
