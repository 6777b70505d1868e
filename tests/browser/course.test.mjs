// A course from an idea to marks: a sheet is put together, solved by hand on a phone and on a desk, and marked.
// A lesson rewards only what its reader has done.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { command } from "./support/command.mjs";
import { nodes, point } from "./support/diagram.mjs";
import { click, mouseStroke } from "./support/hand.mjs";
import { beat, part } from "./support/lesson.mjs";
import { MOUSE, challengeOf, settle, win } from "./support/moves.mjs";
import { openList } from "./support/navigation.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { phone } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

const EXERCISES = ["The timestamp of a receive event", "Always zero", "One late message"];

/** Ticks exercises and gives the link of their sheet. */
async function composed(teacher) {
  await openList(teacher, "Exercises");
  for (const title of EXERCISES) await teacher.getByLabel(`Put on your sheet: ${title}`).click();
  await teacher.getByRole("button", { name: "Your sheet: 3" }).click();
  const [header, sheet] = await Promise.all(["dialog .sheet-head", ".your-sheet"].map((part) => teacher.locator(part).boundingBox()));
  assert.ok(sheet.y >= header.y + header.height, "the button scrolls back to the sheet");
  await teacher.getByLabel("Title of the sheet").fill("Week 3");
  return teacher.locator(".your-sheet .link-field").first().inputValue();
}

/** Solves the sheet by hand and gives the link that is handed in. */
async function solved(student, name) {
  const question = student.locator(".question");
  await question.getByPlaceholder("Your answer").fill("4");
  await question.getByRole("button", { name: "Check" }).click();
  await question.getByRole("button", { name: "Next exercise" }).click();
  await question.getByRole("button", { name: "No process proposed 0" }).click();
  await question.getByRole("button", { name: "Next exercise" }).click();
  await click(student.locator('[data-message="0-2"] [role=button]'));
  await student.locator(".menu").getByRole("button", { name: "Hold", exact: true }).click();
  await student.getByRole("button", { name: "Play", exact: true }).click();
  await question.getByText("3 of 3 done").waitFor();
  await question.getByLabel("Your name or number").fill(name);
  return question.locator(".hand-in .link-field").inputValue();
}

test("a sheet of three exercises is solved on a phone and on a desk, and marked with the usual mistakes", NOT_IN_DRAFT, async (t) => {
  const { open, url } = await chromium(t);
  const sheet = await composed(await open(""));
  const options = [{ viewport: phone, touch: true }, { panels: "" }];
  const [ada, bo] = await Promise.all(options.map(async (how, place) => solved(await open(sheet.slice(url.length), how), `s${place}`)));

  const folder = scratchFolder();
  const answers = {
    s0: ada, s1: bo, s2: ada, s3: ada.slice(0, -40), s4: sheet, s5: "I could not do it", s6: "",
    s7: bo.slice(0, 200), s8: `${url}#v1/paxos?n=3`, s9: url,
  };
  const files = Object.entries(answers).map(([name, answer]) => {
    const file = join(folder, `${name}.csv`);
    writeFileSync(file, `Student;Answer\r\n${name};${answer}`);
    return file;
  });
  const marked = JSON.parse(command("mark", ...files, "--task", sheet, "--json"));
  const told = new Map(marked.solutions.map(({ name, result, why }) => [name, why ?? result]));
  const count = (wanted) => marked.solutions.filter(({ name, result }) => name === wanted && result === "solved").length;
  assert.deepEqual(["s0", "s1", "s2"].map(count), [3, 3, 0]);
  assert.match(told.get("s2"), /^Another student's solution: signed s0.*s0\.csv:2/);
  assert.match(told.get("s3"), /link may be truncated/);
  assert.match(told.get("s4"), /the task, not a solution/);
  assert.match(told.get("s7"), /link may be truncated/);
  assert.match(told.get("s8"), /a run without a task/);
});

/** Opens the part of the first lesson that asks for a later event with a smaller timestamp. */
async function openInversion(t) {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks&beat=inversion", { viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
  await beat(page, part("clocks", "inversion").title);
  await until(async () => (await nodes(page)).size === 3, "the diagram");
  await settle(page);
  return page;
}

const rewards = (page) =>
  page.evaluate(() => [localStorage["bivalent.challenges"] ?? "", localStorage["bivalent.lesson.clocks"].split(";")[1]]);

test("a send wins as the later event only if it is drawn later, and the diagram shows it so", async (t) => {
  const page = await openInversion(t);
  const [first, send, receive] = [...(await nodes(page)).values()];
  const draw = async (x, from, to) =>
    mouseStroke(page, [{ x, y: (await point(page, 0, from)).y }, { x: x + 60, y: (await point(page, 0, to)).y }]);

  for (const [from, to] of [[0, 1], [0, 2], [1, 0], [1, 2], [2, 0], [2, 1]]) {
    await draw(first.x, from, to);
    await page.locator(".toast", { hasText: "Start to the right of p0's send" }).waitFor();
    assert.equal((await challengeOf(page)).spent, 0, `from p${from} to p${to}`);
  }

  await draw((send.x + receive.x) / 2, 1, 2);
  await page.locator(".sentence.is-solved", { hasText: "p1's send came after p0's" }).waitFor();
  await settle(page);
  const drawn = await nodes(page);
  assert.ok(drawn.get(3).x > drawn.get(2).x + 10, "the sends share no column");
});

test("Show me earns no tick, an own win after Undo earns it with the star, and a double click turns one page", async (t) => {
  const page = await openInversion(t);
  for (const name of ["Hint", "Show me"]) await page.getByRole("button", { name, exact: true }).click();
  await page.locator(".sentence.is-solved").waitFor();
  await settle(page);
  assert.deepEqual(await rewards(page), ["", ""]);

  await page.evaluate(() => globalThis.bivalent.command("undo"));
  await win(page, MOUSE);
  await until(async () => (await rewards(page)).join() === "lamport-inversion,inversion", "the star and the tick");

  await page.locator(".lesson-back").dblclick({ delay: 50 });
  await beat(page, part("clocks", "no-jump").title);
  await page.locator(".lesson-next").dblclick({ delay: 50 });
  await beat(page, part("clocks", "inversion").title);
});
