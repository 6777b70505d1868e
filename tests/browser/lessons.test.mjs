// Lessons as a reader meets them: guessing, seeing, doing, and coming back another day.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { click } from "./support/hand.mjs";
import { IPHONE, beat, beats, goToPart, idle, openTab, part, playPart, step, stepIs, switchScreen } from "./support/lesson.mjs";
import { chooseTab, headerTab, openList } from "./support/navigation.mjs";
import { NOT_IN_DRAFT, chromium, firefox, patience, sample, unsealed, until } from "./support/support.mjs";

const completed = (page) => page.locator(".lesson-turn option", { hasText: "✓" });
const lastStep = (lesson, name) => Number(/^until: (\d+)/m.exec(part(lesson, name).source)[1]);
const met = (page) => page.locator(".met", { hasText: "Done!" });

test("a prediction is asked before the run reveals, and the engine says when a task is met", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=paxos&beat=majority", { reducedMotion: "reduce" });
  await beat(page, "Majority quorums");
  assert.equal(await page.locator(".reveal").count(), 0, "nothing is revealed yet");
  await page.locator(".answer").first().click();
  await page.locator(".reveal").waitFor();
  await stepIs(page, lastStep("paxos", "majority"));
  assert.equal(await completed(page).count(), 1);
  await page.getByRole("button", { name: "Next", exact: true }).click();
  await beat(page, part("paxos", "again").title);
  assert.match(page.url(), /lesson=paxos&beat=again$/, "each beat has its own address");

  await page.goto(page.url().replace("paxos&beat=again", "dht&beat=stranded"));
  await beat(page, "A stranded node");
  const goals = page.locator(".goal.verdict-holds");
  await page.keyboard.press("ArrowRight");
  assert.ok((await goals.count()) < 2, "the task is not met before it is begun");
  await page.getByRole("button", { name: "Hint" }).click();
  await page.getByRole("button", { name: "Show a solution" }).click();
  await page.locator(".met", { hasText: "Done!" }).waitFor();
  assert.equal(await goals.count(), 2);
});

test("an answer is judged at once, is still there on the way back, and is not in the header", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=liars&beat=why");
  await beat(page, part("liars", "why").title);
  const header = page.locator("header.top");
  await header.locator(".top-place", { hasText: "PBFT" }).waitFor();
  await goToPart(page, "liars", "view-change");
  await page.getByRole("button", { name: "says what it has prepared" }).click();
  await page.locator(".reveal.right").waitFor();
  assert.match(await page.evaluate(() => localStorage["bivalent.lesson.liars"]), /view-change=2$/, "the answer's place in the file");

  // The text about a step waits for the run.
  const later = page.locator('.lesson-beat [data-to="56"]');
  assert.equal(await later.count(), 0);
  await page.locator(".lesson-next").click();
  await later.waitFor();
  await page.locator(".lesson-next").click();
  await beat(page, part("liars", "liar").title);
  assert.equal(await page.locator(".reveal").count(), 0);
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await page.locator(".reveal").waitFor();
  await page.getByRole("button", { name: "Restart this part" }).click();
  await page.locator(".reveal").waitFor({ state: "detached" });
});

test("progress is kept, and the lesson goes on in the other language", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks&beat=3", { reducedMotion: "reduce" });
  await beat(page, part("clocks", "before").title);
  await page.getByRole("button", { name: "中文" }).click();
  await beat(page, part("clocks", "before", "zh-Hans").title);
  await page.reload();
  await beat(page, part("clocks", "before", "zh-Hans").title);
  await switchScreen(page);
  await page.locator(".lesson").waitFor({ state: "detached" });
  await until(() => !page.url().includes("lesson="), "the address is the run's again");
  await chooseTab(page, "课程");
  await beat(page, part("clocks", "before", "zh-Hans").title);
});

test("a text moves the run that it speaks of", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=paxos&beat=again", { reducedMotion: "reduce" });
  await beat(page, part("paxos", "again").title);
  await playPart(page);
  await page.getByRole("button", { name: "step 7", exact: true }).click();
  await until(async () => (await step(page)) === 7, "step 7");
});

test("a lesson that there is not is told, and the page works without it", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=nothing-of-the-kind&beat=2");
  await page.getByRole("alert").waitFor();
  await page.locator(".stage").waitFor();
  assert.equal(await page.locator(".lesson").count(), 0);
});

test("a lesson can be read by everybody, at every size, in both themes and languages", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const [theme, language, viewport, device] of [
    ["light", "en", { width: 1440, height: 900 }, {}],
    ["dark", "zh-CN", { width: 390, height: 844 }, IPHONE],
  ]) {
    const options = { theme, language, viewport, ...device, reducedMotion: "reduce" };
    const page = await open("?lesson=consensus&beat=uniform", options);
    await page.locator(".answer").first().click();
    await page.locator(".reveal").waitFor();
    await accessible(page);
    const beside = await open("?lesson=keys&beat=2", options);
    await beside.locator(".answer").first().click();
    await beside.locator(".reveal").waitFor();
    await accessible(beside);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= viewport.width, `the page is ${wide} px wide`);
    const foot = await page.locator(".lesson-turn").boundingBox();
    assert.ok(foot && foot.y + foot.height <= viewport.height, "its controls are in view");
    await page.release();
    await beside.release();
  }
});

/** Where everything stands that is pressed again and again. */
const places = (page) =>
  page.evaluate(() => {
    return [".lesson-turn button:first-child", ".lesson-next"].map((name) => {
      const { x, y, width, height } = document.querySelector(name).getBoundingClientRect();
      return `${name} ${[x, y, width, height].map(Math.round)}`;
    });
  });

for (const [viewport, device, lesson, language] of sample([
  [{ width: 1440, height: 900 }, {}, "snapshot", "en"],
  [{ width: 1440, height: 900 }, {}, "time", "zh-Hans"],
  [{ width: 390, height: 844 }, IPHONE, "faults", "zh-Hans"],
], 3)) {
  test(`a lesson from beat to beat: nothing that is pressed moves, and each opens as a free run (${lesson}, ${viewport.width} px)`, async (t) => {
    const { open } = await chromium(t);
    const options = { viewport, ...device, reducedMotion: "reduce" };
    const page = await open(`?lang=${language}&lesson=${lesson}&beat=1`, options);
    let first;
    const written = beats(lesson, language);
    for (const [place, { name, title }] of written.entries()) {
      await beat(page, title);
      assert.match(page.url(), new RegExp(`lesson=${lesson}&beat=${name}$`), "each beat has its own address");
      first ??= await places(page);
      assert.deepEqual(await places(page), first, `${title}: as it begins`);
      await playPart(page);
      assert.deepEqual(await places(page), first, `${title}: at its end`);
      if (place + 1 < written.length) await page.locator(".lesson-next").click();
    }

    const some = written[written.length >> 1];
    await page.locator(".lesson-turn select").selectOption(String(written.indexOf(some)));
    await beat(page, some.title);
    const settings = (link) => link.slice(link.indexOf("#")).split("&")[0];
    const opened = async () => settings(unsealed(await page.evaluate(() => globalThis.bivalent.link())));
    await until(async () => (await opened()) === settings(some.run), "the run of the beat");
    await switchScreen(page);
    await page.locator(".lesson-screen").waitFor({ state: "detached" });
    await until(() => page.url().includes("#v1"), "the address of the free run");
    assert.equal(await opened(), settings(some.run), some.title);
  });
}

test("what is revealed comes into view, also on a phone", async (t) => {
  const { open } = await chromium(t);
  const options = { viewport: { width: 390, height: 844 }, ...IPHONE, reducedMotion: "reduce" };
  const page = await open("?lesson=clocks&beat=converse", options);
  await page.locator(".answer").last().click();
  await page.locator(".reveal").waitFor();
  const hidden = () =>
    page.evaluate(() => {
      const text = document.querySelector(".lesson-beat").getBoundingClientRect();
      const reveal = document.querySelector(".reveal").getBoundingClientRect();
      return Math.max(text.top - reveal.top, reveal.bottom - text.bottom);
    });
  await until(async () => (await hidden()) <= 0, "the reveal to be in view");
  const { height } = await page.locator(".card .diagram-drawing").boundingBox();
  assert.ok(height > 150, "the diagram that the lesson speaks of is there too");
});

test("a phone shows the question above the picture, which keeps its size while the run plays", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=log&beat=comes-back", { viewport: { width: 390, height: 664 }, ...IPHONE });
  await page.locator(".log-grid").waitFor();
  const box = (selector) => page.locator(selector).first().boundingBox();
  const [question, card, room, row] = await Promise.all([".prediction > .prose", ".card", ".log-grid-room", '[data-replica="3"]'].map(box));
  assert.ok(question.y + question.height <= card.y, "the question is above the card");
  assert.ok(row.y + row.height <= room.y + room.height, "p3, which it is about, is in sight");

  const heights = await page.locator(".card-picture").evaluateHandle((picture) => {
    const seen = new Set();
    new ResizeObserver(() => seen.add(picture.clientHeight)).observe(picture);
    return seen;
  });
  const start = await step(page);
  await page.locator(".answer").first().tap();
  await until(async () => (await step(page)) > start + 2, "a few steps");
  assert.equal(await heights.evaluate((seen) => seen.size), 1);
});

test("a part's card is empty until its own run has opened", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=consensus&beat=decide", { reducedMotion: "reduce" });
  await page.locator(".stage").waitFor();
  // The worker receives no further command.
  await page.evaluate(() => void (Worker.prototype.postMessage = () => {}));
  for (const name of ["valid", "uniform"]) {
    const index = beats("consensus").findIndex((it) => it.name === name);
    await page.locator(".lesson-turn select").selectOption(String(index));
    await page.getByRole("heading", { name: part("consensus", name).title }).waitFor();
    await page.locator(".card-picture").waitFor({ state: "hidden" });
  }
});

test("what is done by hand meets a task, and something else does not", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=dht&beat=stranded", { reducedMotion: "reduce" });
  await beat(page, "A stranded node");
  const goals = page.locator(".goal.verdict-holds");
  await until(async () => (await goals.count()) === 1, "that at most one is down holds before anything is done");
  await click(page.locator('[data-process="1"] .body-of'));
  await met(page).waitFor();
  assert.equal(await goals.count(), 2);

  await page.getByRole("button", { name: "Restart this part" }).click();
  await met(page).waitFor({ state: "detached" });
  await idle(page);
  await click(page.locator('[data-process="3"] .body-of'));
  await page.locator('[data-process="3"]:is(.status-crashed, .status-stopped)').waitFor();
  await idle(page);
  assert.equal(await met(page).count(), 0);
});

test("the length of a lesson is seen, and what was finished is still finished another day", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks&beat=total", { reducedMotion: "reduce" });
  await page.locator(".lesson-turn", { hasText: "7 of 7" }).waitFor();
  await page.locator(".answer").first().click();
  const done = completed(page);
  await until(async () => (await done.count()) === 1, "the part is ticked off");
  await page.reload();
  await beat(page, part("clocks", "total").title);
  assert.equal(await done.count(), 1);

  await openList(page, "Lessons");
  await page.locator(".course-path [aria-current]", { hasText: /Logical clocks.*1 of 7 done/ }).waitFor();
  await page.locator(".lesson-list .scenario-about", { hasText: /^14 parts$/ }).waitFor();
  await accessible(page);
  await page.getByRole("button", { name: "Continue: Logical clocks, 7 of 7" }).click();
  await page.locator("dialog").waitFor({ state: "detached" });
  await beat(page, part("clocks", "total").title);
});

test("on a phone the witness that a lesson speaks of is in sight", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const opened = async (language) => {
    const page = await open("?lesson=keys&beat=6", {
      reducedMotion: "reduce", viewport: { width: 390, height: 844 }, ...IPHONE, language,
    });
    await page.locator(".lesson-beat fieldset button").first().tap();
    await page.locator(".status-line .chip").waitFor();
    await idle(page);
    const [panes, witness] = await Promise.all([".card", ".status-line .chip"].map((it) => page.locator(it).boundingBox()));
    assert.ok(witness.y >= panes.y && witness.y + witness.height <= panes.y + panes.height, `it is in sight in ${language}`);
    return page;
  };
  await opened("en");
  const page = await opened("zh-CN");
  await page.getByRole("button", { name: "显示证据" }).tap();
  await openTab(page, "路由");
  await page.locator(".route .warning").waitFor();
});

test("what is expected of an overlay is asked before it is done", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=keys&beat=3", { reducedMotion: "reduce" });
  await beat(page, "A hundred times as many");
  assert.equal(await page.locator(".reveal").count(), 0, "nothing is revealed yet");
  await page.locator(".overlay-told", { hasText: /100.000 nodes/ }).waitFor({ timeout: 4 * patience });
  await page.getByRole("button", { name: "About 4." }).click();
  await page.locator(".reveal", { hasText: "65,536" }).waitFor({ timeout: 2 * patience });
  await page.locator(".measures", { hasText: "Mean hops: 3.97" }).waitFor({ timeout: 4 * patience });
});

test("what a broken promise shows of itself can be pressed beside a lesson", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=keys&beat=6", { reducedMotion: "reduce" });
  await beat(page, "Ask the table first");
  await page.getByRole("button", { name: "About a tenth never arrives." }).click();
  await page.locator(".reveal", { hasText: "531" }).waitFor();
  const button = page.getByRole("button", { name: "Show the witness" });
  const { right, width } = await button.evaluate((node) => {
    const [box, lanes] = [node, node.closest(".lanes")].map((it) => it.getBoundingClientRect());
    return { right: lanes.right - box.right, width: box.width };
  });
  assert.ok(width > 0 && right >= 0, `it is ${right} px within the lanes`);
  await button.click();
  await page.locator(".route .warning", { hasText: "routing loop" }).waitFor();
});

test("a lookup in hand can be sent on with a thumb, beside the lesson", async (t) => {
  const { open } = await chromium(t);
  const options = { viewport: { width: 390, height: 844 }, ...IPHONE, reducedMotion: "reduce" };
  const page = await open("?lesson=keys&beat=by-hand", options);
  await beat(page, "You choose the hops");
  for (const node of [846, 823, 824]) await page.locator(`.hand .entry[data-node="${node}"]`).first().tap();
  await page.locator(".hand-told", { hasText: "Pastry takes 3" }).waitFor();
  await accessible(page);
  await met(page).waitFor();
});

test("the card holds any view, and the text stays", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=liars&beat=one", { reducedMotion: "reduce" });
  await beat(page, "The cost of a request");
  assert.deepEqual(await page.getByRole("tab").allTextContents(), ["Phases", "Network", "Messages"]);
  await page.getByRole("button", { name: "More views" }).click();
  await page.getByRole("button", { name: "Quorums", exact: true }).click();
  await page.locator(".card .quorums").waitFor();
  await page.keyboard.press("m");
  await page.locator(".card .matrix").waitFor();
  await beat(page, "The cost of a request");
  await accessible(page);
});

test("the workbench keeps the lesson's run, and leads back with its changes", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=dht&beat=kademlia", { reducedMotion: "reduce", simple: true });
  await click(page.locator('[data-process="2"] .body-of'));
  await stepIs(page, 10);
  await switchScreen(page);
  await page.locator('.frame [data-process="2"].status-crashed').waitFor();
  await page.locator('[data-process="3"] .body-of').press("c");
  await page.locator('[data-process="3"].status-crashed').waitFor();
  await switchScreen(page);
  await met(page).waitFor();
  assert.match(page.url(), /lesson=dht&beat=kademlia$/);
});

test("Lesson starts on the visitor's subject, whose name stays in the header", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=commit", { reducedMotion: "reduce", simple: true });
  const subject = (hasText) => page.locator(".top-place", { hasText }).waitFor();
  await chooseTab(page, "Lesson");
  await beat(page, part("adversary", "blocked").title);
  await goToPart(page, "adversary", "both");
  await page.reload();
  await beat(page, part("adversary", "both").title);
  await subject("Two-phase commit");

  // That visit has not moved the place at which the lesson's own subject resumes.
  await page.goto(new URL("?algorithm=flp&tab=lesson", page.url()).href);
  await beat(page, beats("adversary")[0].title);
  await subject("FLP");

  await page.goto(new URL("?lesson=primary-backup", page.url()).href);
  await subject("Primary-backup");
  await headerTab(page, "Lesson").waitFor({ state: "detached" });
});

test("an old address and old progress lead to the parts that have taken over", async (t) => {
  const { open } = await chromium(t);
  const before = (page) => page.addInitScript(() => (localStorage["bivalent.lesson.log"] ??= "2;many,comes-back;comes-back=1"));
  const page = await open("?lesson=raft&beat=4", { reducedMotion: "reduce", before });
  await beat(page, part("log", "comes-back").title);
  assert.match(page.url(), /\?lesson=log&beat=comes-back$/);
  await page.locator(".answer[aria-pressed=true]", { hasText: "They are gone." }).waitFor();
  const titles = ["elect", "comes-back"].map((name) => `1. ${part("log", name).title} ✓`);
  assert.deepEqual(await completed(page).allTextContents(), titles);
});

test("each figure of the FLP proof shows its conclusion only with the answer", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=adversary", { reducedMotion: "reduce", viewport: { width: 1280, height: 720 } });
  for (const [name, conclusion] of [["start", "cannot tell"], ["order", "The same configuration"], ["choice", "Already decided"]]) {
    await goToPart(page, "adversary", name);
    assert.ok(!(await page.locator(".proof-figure").textContent()).includes(conclusion));
    await playPart(page);
    await page.locator(".proof-figure", { hasText: conclusion }).waitFor();
  }
  await accessible(page);
  await page.keyboard.press("f");
  assert.ok(await page.locator(".lecture").evaluate((slide) => slide.scrollHeight <= slide.clientHeight), "the answers stay in view");
});

test("a presented lesson keeps its question, and a clicker moves by stops and parts", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=paxos&beat=again", { reducedMotion: "reduce", viewport: { width: 1280, height: 720 } });
  await beat(page, part("paxos", "again").title);
  // The lecturer has rehearsed.
  await playPart(page);
  await page.reload();
  await page.getByRole("button", { name: "Present" }).click();
  const asks = (name) => page.locator(".lecture").getByRole("heading", { name }).waitFor();
  await asks("What happens now?");
  assert.equal(await page.locator(".answer:enabled").count(), 3);
  await accessible(page);
  for (const [key, stop] of [["PageDown", 7], ["PageUp", 0], ["PageDown", 7], ["PageDown", 15]]) {
    await page.keyboard.press(key);
    await stepIs(page, stop);
    assert.equal(await page.locator(".answer-mark.verdict-holds").count(), stop === 0 ? 0 : 1);
  }
  await page.keyboard.press("PageDown");
  await asks(part("paxos", "lowest").title);
  await page.keyboard.press("PageUp");
  await asks("What happens now?");
  await page.keyboard.press("Escape");
  await beat(page, part("paxos", "again").title);

  // In a guided part, the clicker makes the moves.
  await goToPart(page, "paxos", "vote");
  await page.getByRole("button", { name: "Present" }).click();
  await page.keyboard.press("PageDown");
  await page.locator(".lecture .sentence.is-solved").waitFor();
  await page.keyboard.press("PageDown");
  await asks(part("paxos", "learn").title);
});

test("a lesson's link opens a challenge, and Back returns to the lesson", async (t) => {
  const { open } = await chromium(t);
  const parts = beats("registers", "en");
  const page = await open("?lesson=registers&beat=yours", { reducedMotion: "reduce" });
  await page.getByRole("link", { name: "read an old value from a replicated log" }).click();
  await page.getByRole("heading", { name: "Read the old value anyway." }).waitFor();
  await page.goBack();
  await beat(page, parts.at(-1).title);
});

test("after the last step the challenges and the other lessons are offered", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks&beat=yours", { reducedMotion: "reduce" });
  await beat(page, beats("clocks", "en").at(-1).title);
  await page.locator(".lesson-next", { hasText: "Challenges" }).click();
  await page.getByRole("heading", { name: "Give p2's first event the timestamp 5." }).waitFor();
  await page.goBack();
  await page.getByRole("button", { name: "All lessons" }).click();
  await page.locator(".course-path button", { hasText: "Consensus" }).click();
  await beat(page, beats("consensus", "en")[0].title);
});

test("no line begins with the mark that follows a formula or a link to a step", async (t) => {
  const { open } = await chromium(t);
  const options = { viewport: { width: 390, height: 844 }, ...IPHONE, reducedMotion: "reduce" };
  const page = await open("?lang=zh-Hans&lesson=liars&beat=4", options);
  await beat(page, "那就把法定人数加大");
  await playPart(page);
  const broken = await page.evaluate(() =>
    [...document.querySelectorAll(".lesson-beat :is(math:not([display=block]), .step-link)")]
      .filter(({ nextSibling: after }) => /^[,.;:?!，。；：、？！]/.test(after?.data ?? ""))
      .map((box) => {
        const mark = document.createRange();
        mark.setStart(box.nextSibling, 0);
        mark.setEnd(box.nextSibling, 1);
        const [{ left }, { right }] = [mark.getBoundingClientRect(), box.getBoundingClientRect()];
        return { text: box.parentElement.textContent, ends: left < right - 4 };
      }),
  );
  assert.ok(broken.length >= 3, `${broken.length} marks follow a formula`);
  assert.deepEqual(broken.filter(({ ends }) => ends), []);
});

test("who was chosen in a large overlay is let go in a small one that does not have them", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=keys&beat=by-hand", { reducedMotion: "reduce" });
  await beat(page, "You choose the hops");
  await page.locator('.hand .entry[data-node="846"]').first().waitFor();
  await goToPart(page, "keys", "line");
  await page.locator(".overlay-bar", { hasText: "64 nodes" }).waitFor();
  await page.locator(".overlay-caption", { hasText: "Choose a node" }).waitFor();
  assert.equal(await page.locator(".toast").count(), 0, "nothing is complained of");
});

test("formulas are MathML of the build's own, and are drawn", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=paxos&beat=2", { reducedMotion: "reduce" });
  await beat(page, "Majority quorums");
  await page.locator(".answer").first().click();
  const formula = page.locator('.lesson-beat math[display="block"]');
  await formula.waitFor();
  const { space, text, height } = await formula.evaluate((math) => ({
    space: math.namespaceURI,
    text: math.textContent.replace(/\s/g, ""),
    height: math.getBoundingClientRect().height,
  }));
  assert.equal(space, "http://www.w3.org/1998/Math/MathML");
  assert.match(text, /\|Q1\|\+\|Q2\|>n/);
  assert.ok(height > 10, `${height} px high`);
  assert.equal(await page.locator(".lesson-beat", { hasText: "$" }).count(), 0, "no formula is left as it was written");
});

test("a lesson is read in Firefox too: guess, see, formula, next", NOT_IN_DRAFT, async (t) => {
  const { open } = await firefox(t);
  const page = await open("?lang=en&lesson=paxos&beat=2");
  const press = (selector) => page.evaluate((selector) => document.querySelector(selector)?.click(), selector);
  const has = (selector) => page.evaluate((selector) => Boolean(document.querySelector(selector)), selector);
  await until(() => has(".answer"), "the question");
  assert.equal(await has(".reveal"), false);
  await press(".answer:nth-of-type(2)");
  await until(async () => {
    await press(".go");
    // The feedback appears at once, and the text with the formula only after the run.
    return has(".reveal + .prose");
  }, "what is revealed");
  const height = () =>
    page.evaluate(() => document.querySelector('.lesson-beat math[display="block"]')?.getBoundingClientRect().height);
  assert.ok((await height()) > 10, "a formula is drawn");
  await press(".lesson-next");
  await until(() => page.url().endsWith("beat=again"), "the next beat's address");
});
