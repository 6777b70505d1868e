// A link that asks something: written by a teacher in the share sheet, answered and handed in by a student on a phone.

import assert from "node:assert/strict";
import { test } from "node:test";
import { deflateRawSync } from "node:zlib";
import { accessible } from "./support/axe.mjs";
import { append, editorText, type } from "./support/editor.mjs";
import { click } from "./support/hand.mjs";
import { chooseTab } from "./support/navigation.mjs";
import { openQuestionForm } from "./support/sharing.mjs";
import { handle, menu, phone } from "./support/story.mjs";
import { chromium, until } from "./support/support.mjs";

const where = (page) => page.evaluate(() => globalThis.bivalent.view().then(({ step, steps }) => [step, steps]));
const command = (page, command) => page.evaluate((command) => globalThis.bivalent.command(command), command);

test("a teacher makes a question, and a student sees nothing of what follows before answering it", async (t) => {
  const { open, url } = await chromium(t);
  const teacher = await open("#v1/paxos?n=3&seed=7&name=duel");
  await teacher.locator('[data-process="0"]').waitFor();
  await teacher.evaluate(async () => {
    await globalThis.bivalent.seek(30);
    await globalThis.bivalent.seek(9);
  });
  await openQuestionForm(teacher);
  await teacher.getByLabel("Question", { exact: true }).fill("Who decides <b>first</b>?");
  for (const [i, text] of ["p0", "p1", "nobody"].entries()) await teacher.getByLabel(`Answer ${i + 1}`, { exact: true }).fill(text);
  await teacher.getByLabel("Feedback on answer 1").fill("p0 is <i>late</i>.");
  assert.equal(await teacher.locator(".ask-form .link-field").count(), 0, "no answer is marked yet");
  await teacher.getByLabel("Answer 2 is correct").click();
  const link = await teacher.locator(".ask-form .link-field").inputValue();
  assert.doesNotMatch(link, /nobody|decides/);

  const student = await open(link.slice(url.length), { viewport: phone, touch: true });
  const question = student.locator(".question");
  await question.getByRole("heading", { name: "Who decides <b>first</b>?" }).waitFor();
  await student.locator('[data-process="0"]').waitFor();
  assert.ok((await question.locator(".answer").first().boundingBox()).y < phone.height, "the answers are in sight");
  assert.equal(await student.getByText("Two proposers, one value").count(), 0, "the run's name may tell the answer");
  assert.equal(await question.locator(".answer-mark").count(), 0);
  await accessible(student);
  assert.deepEqual(await where(student), [9, 9]);
  await student.getByRole("button", { name: "Play", exact: true }).click();
  await student.locator(".toast", { hasText: "Answer the question first" }).waitFor();
  for (const tried of ["undo", { step: { steps: 1 } }, { seek: { step: 12 } }, { act: { act: "crash.0" } }]) {
    await command(student, tried);
  }
  assert.deepEqual(await where(student), [9, 9], "whatever is tried");
  await student.evaluate(() => globalThis.bivalent.seek(3));
  assert.deepEqual(await where(student), [3, 9], "what has happened can be looked at");

  await question.getByRole("button", { name: "p0" }).click();
  assert.deepEqual(await question.locator(".answer:visible").allTextContents(), ["p0Not quite", "p1Correct"]);
  await question.getByText("p0 is <i>late</i>.").waitFor();
  await until(async () => (await where(student))[0] > 4, "the run to go on by itself");
  assert.equal(student.url(), link.replace("?begin#", "#"), "loaded again, it asks again");
  await question.getByRole("button", { name: "Close the question" }).click();
  await question.waitFor({ state: "detached" });
  await until(() => !student.url().includes("ask="), "the run's own address");
});

test("a task that its author has solved is solved, signed and handed in", async (t) => {
  const { open, url } = await chromium(t);
  const teacher = await open("#v1/attempts?n=3&rule=all-but-one&values=odd-one-out");
  await teacher.locator('[data-process="0"]').waitFor();
  await openQuestionForm(teacher);
  await teacher.getByRole("button", { name: "Set a task" }).click();
  await teacher.getByText("You have not intervened yet").waitFor();
  await teacher.keyboard.press("Escape");
  await command(teacher, { act: { act: "delay.0-2.300" } });
  await teacher.evaluate(() => globalThis.bivalent.seek(9));
  await openQuestionForm(teacher);
  await teacher.getByRole("button", { name: "Set a task" }).click();
  await teacher.getByLabel("Task", { exact: true }).fill("Break agreement.");
  assert.equal(await teacher.getByLabel("termination: violated").count(), 0, "what can never be is not on offer");
  assert.ok(await teacher.getByLabel("agreement: violated").isChecked(), "what was brought about");
  await teacher.getByLabel("only delays, pauses and reordering").click();
  await teacher.getByLabel("Solutions include a name").click();
  await teacher.getByRole("button", { name: "Ask what happens next" }).click();
  await teacher.getByRole("button", { name: "Set a task" }).click();
  await teacher.getByText("your students cannot open the link").waitFor();
  const link = await teacher.locator(".ask-form .link-field").inputValue();

  const student = await open(link.slice(url.length), { viewport: phone, touch: true });
  const question = student.locator(".question");
  await question.getByRole("heading", { name: "Break agreement." }).waitFor();
  await student.locator('[data-process="0"]').waitFor();
  await accessible(student);
  await command(student, { set: { parameter: "rule", value: "own" } });
  await student.evaluate(() => globalThis.bivalent.seek(9));
  await question.getByText("The settings were changed").waitFor();
  await question.getByRole("button", { name: "Undo" }).click();
  await command(student, { act: { act: "crash.0" } });
  await question.getByText("Only delays, pauses and reordering are allowed, but").waitFor();
  await question.getByRole("button", { name: "Undo" }).click();
  assert.equal(await question.locator(".hand-in").count(), 0, "nothing is done yet");
  await student.evaluate(() => globalThis.bivalent.seek(0));
  await command(student, { act: { act: "delay.0-2.300" } });
  await student.evaluate(() => globalThis.bivalent.seek(60));
  await question.locator(".met").waitFor();
  await question.getByLabel("Your student number").fill("s42");
  const solution = await question.locator(".link-field").inputValue();
  assert.ok(solution.startsWith(url) && solution.includes("delay.0-2.300"), solution);
  await student.reload();
  await question.getByText("You have solved this task before").waitFor();
  assert.equal(await question.locator(".link-field").inputValue(), solution);

  const author = await open(link.slice(url.length), { viewport: { width: 1280, height: 800 } });
  await author.locator(".checklist").first().waitFor();
  await openQuestionForm(author);
  assert.equal(await author.locator(".ask-form .link-field").inputValue(), link, "the form is filled in");
  await author.locator(".ask-form textarea").fill("Violate agreement.");
  const reworded = await author.locator(".ask-form .link-field").inputValue();
  const lines = (task) => Buffer.from(task.split("&ask=")[1], "base64url").toString().split("\n");
  assert.deepEqual(lines(reworded), lines(link).with(0, "!Violate agreement."));
  const { y, height } = await author.locator("dialog").boundingBox();
  assert.ok(y + height <= 800, "the dialog ends inside the window");
});

test("a program is handed in as last accepted, and its link replaces another's work only on request", async (t) => {
  const starter = `heard = False

def on_start():
    send(everyone, "news")

def on_news(sender):
    pass

def eventually_heard(processes):
    return any(p.heard for p in processes)
`;
  const right = starter.replace("pass", "heard = True");
  const asks = Buffer.from("!Hear the news.\neventually_heard is holds\n~program.0.0.0\n\n").toString("base64url");
  const task = `#v1/own?n=3&code=${deflateRawSync(starter).toString("base64url")}&ask=${asks}`;
  const press = (page, name) => page.getByRole("button", { name }).first().click();

  const { open, url } = await chromium(t);
  const ann = await open(task);
  const [met, field] = [ann.locator(".question .met"), ann.locator(".hand-in .link-field")];
  await type(ann, right);
  await press(ann, "Find a counterexample");
  await met.waitFor();
  await ann.getByLabel("Your name or number").fill("Ann");
  const first = await field.inputValue();

  await append(ann, "# def (");
  await ann.getByText("without your later edits").waitFor();
  assert.deepEqual([await met.count(), await field.inputValue()], [0, first]);
  await press(ann, "Find a counterexample");
  await met.waitFor();
  const handedIn = await field.inputValue();
  assert.notEqual(handedIn, first);
  await ann.reload();
  await met.waitFor();
  await append(ann, "\ndef (");
  await met.waitFor({ state: "detached" });
  assert.equal(await field.inputValue(), handedIn);

  const cy = await open(task);
  await append(cy, "# by Cy");
  const stored = () => cy.evaluate(() => Object.entries(localStorage).filter(([key]) => /draft|solution|signature/.test(key)).sort());
  const before = await stored();
  await cy.goto(url + handedIn.slice(url.length));
  await cy.getByText("Handed in by Ann").waitFor();
  await cy.locator(".question .met").waitFor();
  await press(cy, "Restore as my work");
  await cy.locator(".hand-in li", { hasText: "your program" }).waitFor();
  await accessible(cy);
  assert.deepEqual(await stored(), before);

  await press(cy, "Replace my work");
  assert.equal(await cy.locator(".hand-in .link-field").inputValue(), handedIn);
  await until(async () => (await editorText(cy)) === `${right}# def (`, "Ann's program");
});

test("a programming exercise follows the language", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=one-leader-a-term");
  await page.locator(".question-head", { hasText: "Fix Raft's leader election" }).waitFor();
  await page.getByRole("button", { name: "中文" }).click();
  await page.locator(".question-head", { hasText: "修正 Raft" }).waitFor();
  await page.locator(".question h2", { hasText: "选举安全性" }).waitFor();
});

test("an exercise has only the buttons that its rules allow, and a click opens a menu", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?exercise=always-zero,one-late-message,one-disk");
  const buttons = () => page.locator(".actions .action").allInnerTexts();
  await page.locator(".exercise-screen .answer").first().waitFor();
  assert.deepEqual(await buttons(), []);

  await page.getByRole("button", { name: "Exercise 2" }).click();
  await page.getByText("only delays, pauses and reordering").waitFor();
  assert.deepEqual(await buttons(), []);
  await click(handle(page, 0));
  await menu(page).waitFor();
  assert.deepEqual(await menu(page).locator("> .buttons .button > span").allInnerTexts(), ["Pause", "Slow down"]);
  assert.equal(await page.locator(".status-crashed").count(), 0);
  await page.keyboard.press("Escape");

  await page.getByRole("button", { name: "Exercise 3" }).click();
  await page.getByRole("button", { name: "Propose a value" }).waitFor();
  assert.deepEqual(await buttons(), ["Propose a value", "Crash", "Partition"]);

  await chooseTab(page, "Workbench");
  await page.locator(".side .question").waitFor();
  await chooseTab(page, "Challenges");
  await page.locator('.exercise-screen [aria-label="Exercise 3"][aria-current]').waitFor();
});
