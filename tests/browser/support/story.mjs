// What the stories of the browser tests are made of: the words that several of them use.

import { click } from "./hand.mjs";
import { unsealed, until } from "./support.mjs";

export const phone = { width: 390, height: 844 };

/** A run in which much happens, before its first step. */
export const PAXOS = "#v1/paxos?name=two-proposers";

/** Paxos without a clause of rule 2, at the step at which it has chosen two values. */
export const TWO_VALUES =
  "#v1/paxos?n=3&schedule=async&bug=ignore-votes&learn=off&do=next.0-1;next.0-4;next.0-3;next.2-1;next.0-5;next.0-7;next.0-8;" +
  "next.2-2;next.1-2;next.1-4;next.1-3;next.2-3;next.1-6;next.1-7;next.1-8;next.2-4&at=16";

/** The step that the page shows. */
export const step = (page) =>
  page.locator(".where").innerText().then((text) => Number(/\d+/.exec(text)[0]));

export const stepIs = (page, expected) =>
  until(async () => (await step(page)) === expected, `step ${expected}`);

export const process = (page, id) => page.locator(`[data-process="${id}"]`);
export const handle = (page, id) => process(page, id).locator(".body-of");
export const menu = (page) => page.locator(".menu");
export const dialog = (page) => page.locator("dialog");
export const fragment = (page) => page.evaluate(() => decodeURIComponent(location.hash)).then(unsealed);

export const act = (page, name) =>
  menu(page).getByRole("button", { name, exact: true }).click();

export const rewritten = (page, pattern) =>
  until(async () => pattern.test(await fragment(page)), `the address to match ${pattern}`);

/** Opens a run and waits until it shows. */
export async function opened(open, hash = PAXOS, options = {}) {
  const page = await open(hash, options);
  await process(page, 0).waitFor();
  return page;
}

/** Opens a run and takes so many steps. */
export async function steppedTo(open, steps, hash = PAXOS, options = {}) {
  const page = await opened(open, hash, { reducedMotion: "reduce", ...options });
  for (let taken = 0; taken < steps; taken += 10) await page.keyboard.press("Shift+ArrowRight");
  await until(async () => (await step(page)) >= steps, `step ${steps}`);
  return page;
}

/** Closes the dialog that is open. */
export async function closed(page) {
  await page.keyboard.press("Escape");
  await dialog(page).waitFor({ state: "detached" });
}

/** Returns the run's view, once the engine has answered all earlier requests. */
export const runView = (page) => page.evaluate(() => bivalent.view());

/** Waits until the run has played on to the outcome of its last action. */
export const outcomeReached = (page) =>
  until(async () => {
    const view = await runView(page);
    return view.step === view.outcome?.step;
  }, "the outcome");

/** Calls `perform`, which makes `count` interventions in a paused workbench, and waits for the last of them. */
export async function inPlace(page, perform, count = 1) {
  const before = await runView(page);
  await perform();
  await until(async () => (await runView(page)).link !== before.link, "the action");
  await stepIs(page, before.step + count);
}

/** Calls `perform`, which acts in a paused workbench, and then presses Play. */
export async function playedOn(page, perform) {
  const before = await runView(page);
  await perform();
  await until(async () => (await step(page)) > before.step, "the action");
  await page.locator(".timeline").getByRole("button", { name: /^Play/ }).click();
}

/** Crashes a process from its menu, and stays at that step. */
export async function crashed(page, id) {
  await click(handle(page, id));
  await inPlace(page, () => act(page, "Crash"));
  await page.locator(`[data-process="${id}"].status-crashed`).waitFor();
}
