// The course: the first chapters of ten lessons, in which the reader acts on the picture.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { COURSE, IPHONE, beat, core, goToPart, part, playPart } from "./support/lesson.mjs";
import { FINGER, MOUSE, challengeOf, makeMove, settle, win } from "./support/moves.mjs";
import { NOT_IN_DRAFT, chromium, sample, until } from "./support/support.mjs";

const DESK = { viewport: { width: 1440, height: 900 } };
const PHONE = { viewport: { width: 390, height: 664 }, ...IPHONE };

/** Losing moves, by challenge. */
const MISTAKES = {
  "lamport-chain": "2:ask.1.send.2",
  "lamport-concurrent": "ask.2.send.3",
  "history-new-then-old": "set.1.1.r1.4-12",
  "failures-amnesia": "crash.0;recover.0",
  "naive-guide-invent": "next.2-2",
  "flp-guide-other": "next.0-6",
  "raft-guide-choose": "fire.1-4",
  "pastry-find-owner": "crash.11",
  "one-hop-second-try": "crash.9",
};

const button = (page, name) => page.getByRole("button", { name, exact: true });
const ticks = (page) => page.locator(".lesson-turn option", { hasText: "✓" }).count();

/** Returns the classes of the boxes that would have to be scrolled. */
const overflowing = (page) =>
  page.locator(".screen, .lesson-beat, .sentence > p").evaluateAll((all) =>
    all.filter((it) => it.scrollHeight > it.clientHeight + 1).map((it) => it.className || it.parentElement.className),
  );

async function finishPart(page, input, { name, challenge }) {
  await settle(page);
  assert.deepEqual(await overflowing(page), [], `${name} as it begins`);
  if (!challenge) return playPart(page);

  if (challenge in MISTAKES) {
    await makeMove(page, input, MISTAKES[challenge]);
    await page.locator(".sentence.is-missed").waitFor();
    await input.press(button(page, /^(Try again|再试一次)$/));
    await page.locator(".sentence.is-missed").waitFor({ state: "detached" });
  }

  await win(page, input);
  const { is_guided, repair } = await challengeOf(page);
  if (is_guided) assert.deepEqual(await overflowing(page), [], `${name} at its end`);
  if (repair) await input.press(button(page, repair));
}

const WAYS = [
  ["by touch in Chinese", { ...PHONE, language: "zh-CN" }, FINGER, "zh-Hans"],
  ["with a mouse in English", DESK, MOUSE, "en"],
];

for (const [how, device, input, language] of sample(WAYS, WAYS.length)) {
  test(`the ten cores are finished ${how}`, async (t) => {
    const { open } = await chromium(t);
    const page = await open("?tab=lessons", { ...device, reducedMotion: "reduce" });
    await input.press(button(page, /^(Start|开始学习)$/));

    for (const lesson of COURSE) {
      const parts = core(lesson, language);
      for (const [index, current] of parts.entries()) {
        await beat(page, current.title);
        assert.ok(page.url().endsWith(`?lesson=${lesson}&beat=${current.name}`), page.url());
        assert.equal(await ticks(page), parts.slice(0, index).filter(({ role }) => !role).length, "only numbered parts earn a tick");
        if (current.name === "recap") await page.locator(".card-picture :is(.stage, .diagram-room, .ledger, .quorums)").first().waitFor();
        if (current.name === "models") await page.locator(".lesson-comparison > img").waitFor();
        await finishPart(page, input, current);
        await input.press(page.locator(".lesson-next.primary"));
      }
    }
    await page.locator(".course-path > .is-finished").nth(COURSE.length - 1).waitFor();
  });
}

test("every guided part is won by keyboard, and fits a phone in English", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const keyboard = { ...MOUSE, press: (target) => target.press("Enter") };
  for (const lesson of COURSE) {
    const page = await open(`?lesson=${lesson}`, { ...PHONE, reducedMotion: "reduce" });
    for (const guided of core(lesson).filter(({ challenge }) => challenge?.includes("-guide-"))) {
      await goToPart(page, lesson, guided.name);
      await finishPart(page, keyboard, guided);
    }
    await page.release();
  }
});

test("a win by keyboard leads the focus to Next", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=failures&beat=mute", { ...DESK, reducedMotion: "reduce" });
  await beat(page, part("failures", "mute").title);
  await win(page, { ...MOUSE, press: (target) => target.press("Enter") });
  await page.locator(".lesson-next:focus").waitFor();
});

test("the home page continues the course, whose parts show only their own properties", async (t) => {
  const { open } = await chromium(t);
  // The reader has skipped parts, and has also looked into a later lesson.
  const before = (page) => page.addInitScript(() => (localStorage["bivalent.lesson.log"] ??= "copy;elect;"));
  const page = await open("?lesson=consensus&beat=valid", { reducedMotion: "reduce", before });
  await beat(page, part("consensus", "valid").title);
  await page.getByRole("link", { name: "Bivalent" }).click();
  await page.getByRole("link", { name: "Continue: Consensus, 4 of 7" }).click();
  await beat(page, part("consensus", "valid").title);
  assert.deepEqual(await page.locator(".card .lane-title").allTextContents(), ["validity"]);
  await win(page, MOUSE);
  assert.equal(await page.locator(".card .sentence").count(), 1, "the banner takes the caption's place");
  await accessible(page);

  await goToPart(page, "consensus", "summary");
  await button(page, "Go deeper").click();
  await beat(page, part("consensus", "uniform").title);
});

test("the numbered parts alone finish the course", async (t) => {
  const { open } = await chromium(t);
  const numbered = (lesson) => core(lesson).filter(({ role }) => !role).map(({ name }) => name);
  const stored = Object.fromEntries(COURSE.map((lesson) => [`bivalent.lesson.${lesson}`, `yours;${numbered(lesson)};`]));
  const before = (page) => page.addInitScript((stored) => void Object.assign(localStorage, stored), stored);
  const page = await open("?tab=lessons", { reducedMotion: "reduce", before });
  await page.locator(".course-path > .is-finished").nth(COURSE.length - 1).waitFor();
});

test("an opening's diagram follows the language, and a closing's buttons fit 360 px", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks", { viewport: { width: 360, height: 664 }, ...IPHONE, reducedMotion: "reduce" });
  await page.getByText("Lesson 1 of 10").waitFor();
  const firstName = () => page.evaluate(async () => (await globalThis.bivalent.view())?.processes[0].name);

  for (const [language, name] of [["en", "Server A"], ["zh-Hans", "服务器 A"]]) {
    if (language !== "en") await page.getByRole("button", { name: "中文" }).tap();
    await until(async () => (await firstName()) === name, name);
    await goToPart(page, "clocks", "summary", language);
    const { x, width } = await page.locator(".lesson-next").boundingBox();
    assert.ok(x + width <= 360, `${language}: the button ends at ${x + width}`);
    await accessible(page);
    await goToPart(page, "clocks", "problem", language);
  }
});

test("a phone's pictures show what the text names", async (t) => {
  const { open } = await chromium(t);
  for (const [address, selector, hasText] of [
    ["log&beat=behind", ".lesson-log", "cmd 7"],
    ["log&beat=overwrite", ".lesson-log", "cmd 8"],
    ["log&beat=catch-up", ".token .name-tag:visible", "cmd 9"],
    ["paxos&beat=rival", ".token .name-tag:visible", "6"],
    ["liars&beat=confirm", ".glance", "prepared"],
    ["failures&beat=failure", ".stage", "p2"],
  ]) {
    const page = await open(`?lesson=${address}`, { ...PHONE, reducedMotion: "reduce" });
    await page.locator(selector, { hasText }).first().waitFor();
    assert.equal(await page.locator(".log-strip").count(), 0, `${address} repeats its log`);
    await page.release();
  }
});

test("a core shows no rule number, and no view that its text has not introduced", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=clocks&beat=no-jump", { ...PHONE, reducedMotion: "reduce" });
  await beat(page, part("clocks", "no-jump").title);
  await win(page, FINGER);
  await button(page, "Replay with the rule").tap();
  await page.locator(".sentence", { hasText: "The rule makes the difference here." }).waitFor();

  const pbft = await open("?lesson=liars&beat=no-commit", { ...PHONE, reducedMotion: "reduce" });
  await beat(pbft, part("liars", "no-commit").title);
  await win(pbft, FINGER);
  await pbft.locator('.stage [data-process="2"]').waitFor();
  assert.equal(await pbft.locator(".card").getByRole("tab").count(), 0);
});

test("the Byzantine generals open their lesson, from the menu and from their address", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=generals", { simple: true, reducedMotion: "reduce" });
  const { title } = part("liars", "three-generals");
  await beat(page, title);

  await goToPart(page, "liars", "problem");
  await page.locator(".top-place").click();
  await page.getByRole("link", { name: "Byzantine generals" }).click();
  await beat(page, title);
});

test("rules start collapsed, Undo takes back a batch, and a reload keeps the part and its tick", async (t) => {
  const { open } = await chromium(t);
  const before = (page) => page.addInitScript(() => (localStorage["bivalent.rules"] = "open"));
  const page = await open("?lesson=liars&beat=confirm", { ...DESK, reducedMotion: "reduce", before });
  const { title } = part("liars", "confirm");
  await beat(page, title);
  const [batches, rules] = [page.locator(".stage-button"), page.locator(".rule")];
  await batches.nth(3).waitFor();
  assert.equal(await rules.count(), 0);

  await batches.first().click();
  await page.locator(".section-rules:not([open]) > summary").click();
  await rules.first().waitFor();
  await button(page, "Undo").click();
  await batches.nth(3).waitFor();
  assert.equal((await challengeOf(page)).spent, 0);

  await win(page, MOUSE);
  await page.locator(".lesson-next.primary:focus").waitFor();
  await page.reload();
  await beat(page, title);
  assert.deepEqual([await ticks(page), (await challengeOf(page)).spent], [1, 0]);
});
