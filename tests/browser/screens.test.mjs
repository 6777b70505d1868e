// The screens of the app in one tab: Back, Forward and reload between them, and the header that leads to them.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { useTool } from "./support/frame.mjs";
import { click } from "./support/hand.mjs";
import { chooseTab, headerTab } from "./support/navigation.mjs";
import { handle, opened, runView } from "./support/story.mjs";
import { chromium, isDraft, sample, unsealed } from "./support/support.mjs";
import { openTile, tileNames } from "./support/tiles.mjs";

const story = (title) => `#v1/commit?n=3&bug=impatient&do=5:drop.0-4&at=8&fig-title=${title}`;
const entering = (address) => (page, url) => page.goto(url + address);
const isCurrent = (page, name) => headerTab(page, name).and(page.locator("[aria-current]")).waitFor();

/** Opens the switcher, and returns it. */
async function switcher(page) {
  await page.locator("#app > .top .top-place").click();
  return page.locator(".switcher");
}

/** The screens: a way to each from any other, and an element that only it has. */
const SCREENS = {
  home: { enter: (page) => page.locator("a.brand").click(), mark: "#app > .home" },
  challenge: {
    enter: async (page) => (await switcher(page)).getByRole("link", { name: /^Failure models/ }).click(),
    mark: 'main.screen > .screen-head .steps [aria-current="step"]',
  },
  story: { enter: entering(story("Split")), mark: 'main.story h1:has-text("Split")' },
  "other story": { enter: entering(story("Torn")), mark: 'main.story h1:has-text("Torn")' },
  lesson: {
    async enter(page) {
      await (await switcher(page)).locator(".switcher-more").getByRole("button", { name: /lessons/i }).click();
      await page.locator(".course-path button").first().click();
    },
    mark: ".lesson-beat [data-process], .lesson-screen:has(.lesson-beat) .card-picture",
  },
  exercise: { enter: entering("?exercise=always-zero"), mark: ".question" },
  workbench: { enter: entering("?tab=play#v1/paxos?n=3&at=6"), mark: '.frame:not(:has(.question)) .where:has-text("step 6")' },
  editor: { enter: async (page) => (await switcher(page)).locator('.switcher-more a[href$="=own"]').click(), mark: "main.editor" },
};

/** Returns a walk that goes from every name to every other exactly once. */
function everyPair(names) {
  const unused = new Map(names.map((name) => [name, names.filter((other) => other !== name)]));
  const walk = [];
  const visit = (name) => {
    while (unused.get(name).length > 0) visit(unused.get(name).pop());
    walk.unshift(name);
  };
  visit(names[0]);
  return walk;
}

test("Back, Forward and reload open the same screen between every pair of screens", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("", { simple: true, reducedMotion: "reduce" });
  const shows = (name, after) => page.locator(SCREENS[name].mark).first().waitFor().catch(() => assert.fail(`${after} did not show the ${name}`));
  await shows("home", "loading");

  const names = Object.keys(SCREENS);
  // All 56 pairs take minutes.
  const walk = isDraft ? [...names, "home", "workbench", "home"] : everyPair(names);
  for (const [index, to] of walk.slice(1).entries()) {
    const from = walk[index];
    await SCREENS[to].enter(page, url);
    await shows(to, `leaving the ${from}`);
    await page.goBack();
    await shows(from, `Back from the ${to}`);
    await page.goForward();
    await shows(to, `Forward from the ${from}`);
    await page.reload();
    await shows(to, `a reload after the ${from}`);
  }
});

test("an algorithm has the same tabs on every screen, and nothing remembers the workbench", async (t) => {
  const { open, url } = await chromium(t);
  const page = await open("#v1/paxos?n=3&at=6", { simple: true, reducedMotion: "reduce" });
  const hasTabs = async () => {
    const names = await page.locator(".top-tabs .top-tab").allTextContents();
    assert.deepEqual(names, ["Lesson", "Challenges", "Free play", "Workbench"]);
    assert.equal(await page.locator(".top-tabs .top-tab[aria-current]").count(), 1);
    assert.equal(await page.locator(".top-place").innerText(), "Paxos");
  };
  await isCurrent(page, "Free play");
  await click(page.locator('[data-process="1"] .body-of'));
  await page.locator('[data-process="1"].status-crashed').waitFor();
  const { link } = await runView(page);
  for (const name of ["Workbench", "Free play", "Workbench"]) {
    await headerTab(page, name).press("Enter");
    await isCurrent(page, name);
    await hasTabs();
    assert.equal((await runView(page)).link, link);
  }

  await headerTab(page, "Lesson").click();
  await page.locator(".lesson-beat").waitFor();
  await hasTabs();
  await useTool(page, "Rules");
  await page.locator("dialog .rule").first().waitFor();
  await accessible(page);
  await page.keyboard.press("Escape");

  await headerTab(page, "Challenges").click();
  await isCurrent(page, "Challenges");
  await headerTab(page, "Challenges").click();
  await page.locator(".challenge-list + .tab-list .scenario").first().click();
  await page.locator(".question").waitFor();
  await isCurrent(page, "Challenges");
  await hasTabs();

  await headerTab(page, "Workbench").click();
  await page.locator("a.brand").click();
  await page.locator(".tiles").getByRole("link", { name: /^Paxos/ }).click();
  await isCurrent(page, "Free play");

  await page.goto(`${url}#v1/paxos?n=3&do=crash.0&at=9`);
  await page.locator("main.story").waitFor();
  await hasTabs();
  await headerTab(page, "Free play").click();
  await page.locator("main:not(.story) .status-crashed").first().waitFor();
});

for (const [device, width, current] of sample([["a phone", 390, ".top-more"], ["a tablet", 820, ".top-tabs [aria-current]"]], 2)) {
  test(`on ${device}, the header names the tab, and a visit to another loses neither the challenge nor the run`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "?exercise=paxos-two-values", { simple: true, reducedMotion: "reduce", viewport: { width, height: 1000 } });
    const visit = async (name) => {
      await chooseTab(page, name);
      await page.locator(current, { hasText: name }).waitFor();
      return (await runView(page)).link;
    };
    const crash = async (id, sentence) => {
      await click(handle(page, id));
      await sentence.waitFor();
      return (await runView(page)).link;
    };

    const attempt = await crash(1, page.getByText("Make another move"));
    await visit("Free play");
    const run = await crash(4, page.locator(".sentence.is-survived"));
    assert.equal(await visit("Challenges"), attempt);
    await visit("Workbench");
    assert.equal(await visit("Free play"), run);
    await visit("Lesson");
    await page.locator(".lesson-screen:has(.lesson-beat) .card-picture").first().waitFor();
    assert.equal(await visit("Challenges"), attempt);
    await page.getByText("Make another move").waitFor();
  });
}

test("the workbench shows a lesson's run as a reload does, and keeps what the visitor did to it", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "?lesson=liars&beat=confirm", { simple: true, reducedMotion: "reduce" });
  await chooseTab(page, "Workbench");
  await page.evaluate(() => bivalent.command({ step: { steps: 6 } }));
  const shown = await runView(page);
  await page.waitForURL((url) => unsealed(url.hash) === shown.link);
  const reloaded = await runView(await opened(open, shown.link, { reducedMotion: "reduce" }));
  for (const part of ["messages", "main_properties", "screen"]) assert.deepEqual(shown[part], reloaded[part], part);

  await page.evaluate(() => bivalent.command({ intervene: { act: "crash.1" } }));
  const { link } = await runView(page);
  for (const name of ["Free play", "Workbench"]) {
    await chooseTab(page, name);
    await isCurrent(page, name);
  }
  assert.equal((await runView(page)).link, link);
});

test("from a lesson's opening diagram, the workbench opens the algorithm", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=liars&beat=problem", { simple: true, reducedMotion: "reduce" });
  await page.locator(".top-place", { hasText: "PBFT" }).waitFor();
  await chooseTab(page, "Workbench");
  await isCurrent(page, "Workbench");
  assert.equal((await runView(page)).protocol, "pbft");
});

test("no tile shows a new visitor more than 32 controls, and each keeps the focus", async (t) => {
  const { open } = await chromium(t);
  const page = await opened(open, "", { simple: true, reducedMotion: "reduce", panels: "" });
  const controls = page.locator("#app :is(a[href], button, input, select, summary, [role=switch]):visible");
  for (const name of tileNames()) {
    await openTile(page, name);
    await page.locator("main :focus").waitFor({ state: "attached" });
    const count = await controls.count();
    assert.ok(count <= 32, `${name} has ${count} controls`);
  }
});

test("the card of Lamport clocks switches to vector clocks, and its link keeps them", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?algorithm=lamport", { simple: true, reducedMotion: "reduce" });
  await page.getByRole("button", { name: "Vector clocks" }).click();
  await page.waitForURL(/event-clocks=lamport\.vector/);
  await page.reload();
  await page.locator(".card .diagram.with-clocks").waitFor();
});
