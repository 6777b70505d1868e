// A course from an idea to marks: a sheet is put together, solved by hand on a phone and on a desk, and marked.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { command } from "./command.mjs";
import { click } from "./hand.mjs";
import { openList } from "./navigation.mjs";
import { scratchFolder } from "./scratch.mjs";
import { phone } from "./story.mjs";
import { NOT_IN_DRAFT, chromium } from "./support.mjs";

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
