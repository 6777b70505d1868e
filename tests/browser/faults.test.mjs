// What goes wrong, and from when on it cannot be helped.

import assert from "node:assert/strict";
import { test } from "node:test";
import { openMore } from "./support/frame.mjs";
import { runView } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

test("a flipped bit is a fault, an error and a failure, one after the other", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/memory?n=3&jitter=0", { simple: true, reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Flip a bit", exact: true }).click();
  await page.locator(".sentence", { hasText: /p1 sent p2 \d+ instead of 10/ }).waitFor();
  const { lanes } = await runView(page);
  const [fault, error, failure] = ["no-fault", "no-error", "no-failure"].map(
    (name) => lanes.find((property) => property.name === name).strip.find(([, verdict]) => verdict === "violated")[0],
  );
  assert.ok(fault <= error && error < failure, `steps ${fault}, ${error} and ${failure}`);
});

test("how a process may fail is chosen in its menu, and what is forbidden then says why", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&at=4", { reducedMotion: "reduce" });
  const menu = page.locator(".menu");
  const look = () => page.locator('[data-process="0"] .body-of').click();
  await look();
  await openMore(page);
  await menu.getByText("Failure model").click();
  await menu.getByRole("button", { name: /^crash-stop/ }).click();
  await until(async () => /fails\.0\.stop/.test(await page.evaluate(() => location.hash)), "the address to say so");
  await look();
  await menu.getByRole("button", { name: "Crash", exact: true }).first().click();
  await until(async () => /crash\.0/.test(await page.evaluate(() => location.hash)), "the crash");
  await look();
  await menu.getByText(/crashed permanently/).first().waitFor();
});

test("which protocol survives what is tried, and its runs stand side by side", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { reducedMotion: "reduce" });
  await page.locator("#app > .top").getByRole("link", { name: "Lessons" }).click();
  await page.getByRole("button", { name: "Which protocol tolerates which fault?" }).click();
  const table = page.locator(".failures");
  await until(async () => (await table.locator("tbody tr").count()) === 8, "eight ways to fail");
  await table.getByRole("button", { name: "Paxos", exact: true }).click();
  // Nobody can be made to lie in Paxos.
  await until(async () => (await table.locator(".figures li").count()) === 7, "a run for each of the others");
  await table.locator(".figures li button").last().click();
  await until(async () => /paxos.*crash\.0/.test(await page.evaluate(() => location.hash)), "the run");
});
