// The first chapters of Paxos, Raft, PBFT and Pastry, in which the reader runs the algorithm by hand.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { beat, beats, idle, part, showSolution } from "./lesson.mjs";
import { chromium, sample, until } from "./support.mjs";

const DESK = { viewport: { width: 1440, height: 900 } };
const PHONE = { viewport: { width: 390, height: 664 }, touch: true };

const CORES = [["log", 9], ["liars", 9], ["paxos", 8], ["keys", 8]];
const WAYS = [
  ["by touch", PHONE, (target) => target.tap()],
  ["with a mouse", DESK, (target) => target.click()],
  ["by keyboard", DESK, (target) => target.press("Enter")],
];

const button = (page, name) => page.getByRole("button", { name, exact: true });
const challengeOf = (page) => page.evaluate(async () => (await bivalent.view()).challenge);
const ticks = (page) => page.locator(".lesson-turn option", { hasText: "✓" }).count();

/** Returns the button or the message that makes the next move of a guided challenge. */
async function nextTarget(page) {
  const view = await page.evaluate(() => bivalent.view());
  const { click, next_move: { gesture } } = view.challenge;
  const [verb, id] = gesture.split(".");
  if (verb === "next" && !click) return page.locator(`[data-message="${id}"] .body-of`);

  const process = click ? click.acts.indexOf(gesture) : Number.parseInt(id);
  return page.locator(`.stage-button[aria-label*="${view.processes[process].name}"]`);
}

async function runByHand(page, press) {
  for (let moves = 1; !(await challengeOf(page)).verdict; moves += 1) {
    await press(await nextTarget(page));
    await until(async () => (await challengeOf(page)).spent === moves, `move ${moves}`);
    await idle(page);
  }
}

/** Returns the classes of the boxes that would have to be scrolled. */
const overflowing = (page) =>
  page.locator(".screen, .lesson-beat, .sentence > p").evaluateAll((all) =>
    all.filter((it) => it.scrollHeight > it.clientHeight + 1).map((it) => it.className || it.parentElement.className),
  );

const all = CORES.flatMap((core) => WAYS.map((way) => [...core, ...way]));
for (const [lesson, length, how, device, press] of sample(all, all.length)) {
  test(`the core of "${lesson}" is finished ${how}, from the home page`, async (t) => {
    const { open } = await chromium(t);
    const page = await open("", { ...device, simple: true, reducedMotion: "reduce" });
    await page.locator("#skeleton").waitFor({ state: "detached" });
    await press(page.locator(`[data-lesson="${lesson}"]`));

    for (const [index, { name, title, challenge }] of beats(lesson).slice(0, length).entries()) {
      await beat(page, title);
      assert.ok(page.url().endsWith(`?lesson=${lesson}&beat=${name}`), page.url());
      assert.equal(await page.locator(".lesson-count > span").innerText(), `${index + 1} of ${length}`);
      assert.equal(await ticks(page), index);

      if (!challenge) {
        for (const node of [846, 823, 824]) await press(page.locator(`.hand .entry[data-node="${node}"]`).first());
      } else if ((await challengeOf(page)).is_guided) {
        assert.deepEqual(await overflowing(page), [], `${name} as it begins`);
        await runByHand(page, press);
        assert.deepEqual(await overflowing(page), [], `${name} at its end`);
      } else {
        // The tests of the challenges make these moves.
        await showSolution(page);
        if ((await challengeOf(page)).repair) await press(page.locator(".sentence-buttons .way-on"));
      }

      await page.locator(".lesson-next.primary").waitFor();
      if (index === 0) await accessible(page);
      if (index + 1 < length) await press(page.locator(".lesson-next"));
    }

    await button(page, "Play").and(page.locator(".lesson-play")).waitFor();
    await press(button(page, "Go deeper"));
    await beat(page, beats(lesson)[length].title);
    assert.match(await page.locator(".lesson-count > span").innerText(), /^1 of/);
  });
}

test("rules follow the first click, Undo takes back a batch, and a reload keeps the part and its tick", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=liars&beat=confirm", { ...DESK, reducedMotion: "reduce" });
  const { title } = part("liars", "confirm");
  await beat(page, title);
  const [batches, rules] = [page.locator(".stage-button"), page.locator(".challenge-task .rule")];
  await batches.nth(3).waitFor();
  assert.equal(await rules.count(), 0);

  await batches.first().click();
  await rules.first().waitFor();
  await button(page, "Undo").click();
  await batches.nth(3).waitFor();
  assert.equal((await challengeOf(page)).spent, 0);

  await runByHand(page, (target) => target.click());
  await page.locator(".lesson-next.primary:focus").waitFor();
  await page.reload();
  await beat(page, title);
  assert.deepEqual([await ticks(page), (await challengeOf(page)).spent], [1, 0]);
});
