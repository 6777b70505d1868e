// The game of FLP: by choosing who is slow one keeps Paxos from deciding.

import { test } from "node:test";
import { explain } from "./frame.mjs";
import { chromium, until } from "./support.mjs";

const GAME = "#v1/paxos?name=undecided&n=3&jitter=0";

/** The choices, and whether each is made. */
const futures = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll(".slow-one")].map((button) => ({
      isMade: button.ariaPressed === "true",
    })));

const told = (page) => page.evaluate(() => document.querySelector(".undecided .told")?.textContent);

/** Chooses, and waits until the run stands still at the next choice. */
async function choose(page, place) {
  const step = () => page.evaluate(() => document.querySelector(".timeline .where")?.textContent);
  const before = await step();
  await page.evaluate((nth) => document.querySelectorAll(".slow-one")[nth].click(), place);
  await until(async () => (await step()) !== before, "the run goes on");
}

test("the computer keeps them from deciding, and who changes nothing sees them decide", async (t) => {
  const { open } = await chromium(t);
  const page = await open(GAME, { panels: "", reducedMotion: "reduce" });
  await until(async () => (await futures(page)).length === 4, "the choices");
  await page.getByRole("button", { name: "Let the computer play" }).click();
  await until(async () => /[2-9] fair rounds/.test(await told(page)), "fair rounds without a decision");
  await page.getByRole("button", { name: "Stop the computer" }).click();
  for (let all = await futures(page); all.length > 0; all = await futures(page)) {
    await choose(page, all.findIndex((future) => future.isMade));
  }
  await until(async () => /^They decided [12] after/.test(await told(page)), "the decision");
});

test("beside termination stands what would be decided if a process were slow", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos?n=3&at=6", { panels: "" });
  await explain(page, "termination");
  await until(async () => (await told(page)) === "As things stand, they decide 2. That changes if p1 is slow.", "the outlook");
  await page.getByRole("button", { name: /Slow from now on: p1/ }).click();
  await page.locator('[data-process="1"].status-paused').waitFor();
});

test("the game of another part of the lesson has neither the score nor the player of the one before", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=adversary&beat=4", { reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Let the computer play" }).click();
  await until(async () => /best: /.test(await told(page)), "a score");
  const parts = page.locator(".lesson-turn select");
  await parts.selectOption({ index: (await parts.locator("option").count()) - 1 });
  await until(async () => (await futures(page)).length === 6, "the choices among five");
  await page.getByText("0 fair rounds", { exact: true }).waitFor();
  await page.getByRole("button", { name: "Let the computer play" }).waitFor();
});
