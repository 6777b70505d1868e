// Composed figures in an article: the light player, the engine that takes over, and their costs.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { brotliCompressSync } from "node:zlib";
import { accessible } from "./support/axe.mjs";
import { sharedText } from "./support/sharing.mjs";
import { runView } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";
import { frames, inFirefox, weblog } from "./support/weblog.mjs";

const PAXOS = "#v1/paxos?n=3&do=6:crash.0&at=12&fig-names=Ann,Bo,Cy&fig-pause=0&notes=6:Ann%20crashes.";

/** Records the figures of `links` in Bivalent's page. */
async function record(t, links) {
  const { open } = await chromium(t);
  const page = await open("#v1/paxos");
  await page.locator('[data-process="0"]').waitFor();
  const files = [];
  for (const link of links) {
    const recorded = await page.evaluate(async (link) => {
      await bivalent.command({ open: { link } });
      return (await bivalent.command({ figure: { shade: "light", language: "en", step: null } })).figure;
    }, link);
    files.push({ link, ...recorded });
  }
  await page.close();
  return files;
}

/** The recorded figures by link. Several tests share one, and each recording loads the app. */
const recordings = new Map();

/** Writes an article with `count` copies of a figure under the policy of embed/README.md. */
async function article(t, link, { count = 1, attributes = "", gap = "", strict = true, ...options } = {}) {
  if (!recordings.has(link)) recordings.set(link, await record(t, [link]));
  const [{ poster, player, size }] = recordings.get(link);
  const site = await weblog(t, options);
  for (const { name, content } of [poster, player]) writeFileSync(join(site.folder, name), content.text);
  const { origin } = new URL(site.home.url);
  const policy = `default-src 'none'; script-src ${origin}; frame-src 'self' ${origin}; img-src 'self'`;
  const figure = `<div><bivalent-run src="${link}" player="${player.name}" height="${size[1]}" ${attributes}>
    <a href="${site.home.url}${link}"><img src="./${poster.name}" width="700" height="${size[1]}" alt="poster"></a>
    </bivalent-run></div><p>Text${gap}</p>`;
  const head = `<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
    ${strict ? `<meta http-equiv="Content-Security-Policy" content="${policy}">` : ""}
    <link rel="icon" href="${poster.name}"><script src="${site.home.url}embed.js" async></script>`;
  writeFileSync(join(site.folder, "article.html"), head + figure.repeat(count));
  return { ...site, name: player.name, height: size[1] };
}

const player = (page) => page.frameLocator("bivalent-run .plays .player").first();
const engine = (page) => page.frameLocator("bivalent-run .there .engine").first();
const view = (page) => page.evaluate(() => document.querySelector("bivalent-run").view());
const nextStop = (page) =>
  page.evaluate(() => {
    const run = document.querySelector("bivalent-run");
    globalThis.stopped = new Promise((done) => run.addEventListener("stop", ({ detail }) => done(detail.step), { once: true }));
  });

test("a figure of 200 steps plays after at most 80 kB", NOT_IN_DRAFT, async (t) => {
  const views = ["raft?fig-view=stage", "raft?fig-view=logs", "raft?fig-view=diagram", "multi-paxos?", "pbft?n=7&fig-view=stage", "pbft?n=7"];
  const files = await record(t, views.map((view) => `#v1/${view}&fig-to=200`));
  const { home } = await weblog(t);
  const script = await (await fetch(`${home.url}embed.js`)).text();
  for (const { link, poster, player } of files) {
    const bytes = [script, poster.content.text, player.content.text].reduce((sum, text) => sum + brotliCompressSync(text).length, 0);
    t.diagnostic(`${link}: ${bytes} bytes`);
    assert.ok(bytes <= 80_000, `${link}: ${bytes} bytes`);
  }
  assert.deepEqual(files[0].steps, [0, 200, 200]);
});

for (const where of ["another site", "a local file"]) {
  test(`a figure on ${where} plays without the engine, which then takes over before the first fault`, async (t) => {
    const { open, asked, folder, height } = await article(t, `${PAXOS}&fig-from=4&fig-to=8`, { strict: where === "another site" });
    const page = await open(where === "a local file" ? pathToFileURL(join(folder, "article.html")).href : "article.html");
    await nextStop(page);
    await player(page).getByRole("button", { name: "Play" }).click();
    assert.equal(await page.evaluate(() => globalThis.stopped), 8);
    await player(page).getByRole("slider").press("ArrowLeft");
    await player(page).locator(".captions .shown", { hasText: "Ann crashes." }).waitFor();
    assert.deepEqual(asked, ["embed.js"]);

    await player(page).getByRole("button", { name: "Try it yourself" }).click();
    await engine(page).locator(".sentence .what-if").first().waitFor();
    assert.equal((await view(page)).step, 5);
    assert.equal(await page.locator("bivalent-run").evaluate((run) => run.clientHeight), height);

    // The engine starts with the player's picture.
    await engine(page).locator(".diagram").waitFor();
    await engine(page).locator(".embed-head").getByText("Network").click();
    await engine(page).locator('[data-process="1"] .body-of').click({ button: "right" });
    const menu = await engine(page).locator(".menu").boundingBox();
    await until(async () => {
      const { x, width } = await engine(page).locator('[data-process="1"] .body-of').boundingBox();
      return x + width <= menu.x;
    }, "the process to be beside its menu");
    await engine(page).locator(".menu").getByRole("button", { name: /^Crash/ }).first().click();
    const back = engine(page).getByRole("button", { name: "Back to the author’s run" });
    await back.click();
    await back.waitFor({ state: "detached" });
    await page.evaluate(() => document.querySelector("bivalent-run").seek(7));
    assert.deepEqual((await view(page)).processes.map(({ name, status }) => `${name} ${status}`), ["Ann crashed", "Bo up", "Cy up"]);

    await nextStop(page);
    await page.evaluate(() => document.querySelector("bivalent-run").seek(8).then(() => document.querySelector("bivalent-run").play()));
    assert.equal(await page.evaluate(() => globalThis.stopped), 8, "the engine plays the same range");
  });
}

const link = (page) => page.evaluate(() => document.querySelector("bivalent-run").link());
const PHONE = { viewport: { width: 390, height: 664 }, touch: true, reducedMotion: "reduce" };

test("a tap on a process crashes it at that step, but a swipe or a readonly figure loads nothing", async (t) => {
  const { open, asked } = await article(t, "#v1/paxos?n=3&at=4&fig-view=network", { attributes: "readonly", gap: "<br>".repeat(40) });
  const page = await open("article.html", PHONE);
  const process = player(page).locator('[data-part="p1"] .body');
  await player(page).getByRole("slider").fill("1");
  await process.tap({ force: true });

  // The player's messages arrive in order, so the tap's has arrived by this step.
  await page.evaluate(() => document.querySelector("bivalent-run").addEventListener("step", ({ detail }) => (globalThis.step = detail.step)));
  await player(page).getByRole("slider").fill("2");
  await page.waitForFunction(() => globalThis.step === 2);

  await page.evaluate(() => void (document.querySelector("bivalent-run").readonly = false));
  await player(page).locator(".is-interactive").waitFor();
  const { x, y, width, height } = await process.boundingBox();
  const swipe = { x: x + width / 2, y: y + height / 2, yDistance: -40, gestureSourceType: "touch" };
  await (await page.context().newCDPSession(page)).send("Input.synthesizeScrollGesture", swipe);
  assert.equal(await page.locator("bivalent-run .engine").count(), 0);
  assert.deepEqual(asked, ["embed.js"]);

  await process.tap({ force: true });
  await player(page).getByRole("status").getByText("Loading…").waitFor();
  await engine(page).getByRole("button", { name: "Back to the author’s run" }).waitFor();
  assert.match(await link(page), /do=3:crash\.1\b/);
});

test("a drag loads the engine without acting, and both pictures stay in their places", async (t) => {
  const { open } = await article(t, "#v1/paxos?n=3&at=4&fig-view=network,grid");
  const page = await open("article.html", { reducedMotion: "reduce", viewport: { width: 716, height: 800 } });
  const { x, y, width, height } = await player(page).locator('[data-part="p1"] .body').boundingBox();
  await page.mouse.move(x + width / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x - 60, y, { steps: 5 });
  await page.mouse.up();

  const [network, grid] = await Promise.all([".stage", ".ledger"].map((part) => engine(page).locator(part).boundingBox()));
  assert.ok(network.x < grid.x && network.y === grid.y);
  assert.doesNotMatch(await link(page), /do=/);
  assert.equal((await view(page)).step, 4);
});

test("a click on an arrow of a what-if drops that message in the what-if's run", async (t) => {
  const { open } = await article(t, "#v1/commit?n=3&at=8&fig-view=diagram&fig-if=Crash/2/do=crash.2/at=6");
  const page = await open("article.html", { reducedMotion: "reduce", viewport: { width: 760, height: 800 } });
  await player(page).getByRole("button", { name: "Crash" }).click();
  const { item, position } = await player(page).locator(".picture > svg").evaluate((drawing) => {
    const { targets, size } = JSON.parse(document.getElementById("figure").textContent).tracks[1].layouts[0];
    const [item, , , [from, to]] = targets.findLast(([name, sent]) => !name.startsWith("p") && sent > 3);
    const [x, y] = from.map((start, axis) => (((start + to[axis]) / 2) * drawing.clientWidth) / size[0]);
    return { item, position: { x, y } };
  });
  await player(page).locator(".picture > svg").click({ position });
  await engine(page).getByRole("button", { name: "Back to the author’s run" }).waitFor();
  assert.match(await link(page), new RegExp(`crash\\.2;\\d+:drop\\.${item}`));
});

test("the light player is accessible in both themes", async (t) => {
  const { open, name, folder } = await article(t, PAXOS);
  writeFileSync(join(folder, "favicon.ico"), "");
  for (const theme of ["light", "dark"]) await accessible(await open(name, { theme, viewport: { width: 700, height: 484 } }));
});

test("the light player works in Firefox", NOT_IN_DRAFT, async (t) => {
  const { open, asked } = await article(t, `${PAXOS}&fig-from=10`, { attributes: "autoplay", ...inFirefox });
  const page = await open("article.html");
  await until(() => page.evaluate(() => Boolean(document.querySelector("bivalent-run").shadowRoot?.querySelector(".plays"))), "the player");
  assert.deepEqual(asked, ["embed.js"]);
});

test("ten figures shift the layout by less than 0.1, and only those near the screen have a frame", async (t) => {
  const { open, asked } = await article(t, PAXOS, { count: 10, gap: "<br>".repeat(20) });
  const page = await open("article.html", { viewport: { width: 390, height: 700 } });
  for (const run of await page.locator("bivalent-run").all()) {
    await run.scrollIntoViewIfNeeded();
    await run.locator(".plays").waitFor();
  }
  await until(async () => (await frames(page))[0] > 3, "distant players to be released");
  const shift = await page.evaluate(() => {
    const observer = new PerformanceObserver(() => {});
    observer.observe({ type: "layout-shift", buffered: true });
    return observer.takeRecords().reduce((sum, { value }) => sum + value, 0);
  });
  assert.ok(shift < 0.1, `${shift}`);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), false);
  assert.deepEqual(asked, ["embed.js"]);
});

test("a figure far off screen releases its engine, and returns with the reader's run", NOT_IN_DRAFT, async (t) => {
  const { open } = await article(t, PAXOS, { gap: "<br>".repeat(400) });
  const page = await open("article.html");
  await page.locator("bivalent-run:defined").waitFor();
  const crashed = await page.evaluate(() => document.querySelector("bivalent-run").command({ act: { act: "crash.1" } }));
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  await until(async () => (await frames(page)).length === 0, "the engine to be released");
  await page.evaluate(() => scrollTo(0, 0));
  await engine(page).getByRole("button", { name: "Back to the author’s run" }).waitFor();
  assert.equal((await view(page)).link, crashed.view.link);
});

test("a figure follows the page's theme, passes on a slide deck's keys, and prints as its picture", async (t) => {
  const { open, height } = await article(t, PAXOS);
  const page = await open("article.html", { theme: "dark" });
  await page.evaluate(() => {
    globalThis.keys = [];
    document.addEventListener("keydown", (event) => {
      event.preventDefault();
      keys.push(event.keyCode);
    });
  });
  const check = async (frame, [light, dark], text) => {
    await frame.locator(light).waitFor();
    await page.evaluate(() => (document.body.style.color = "oklch(0.9 0 0)"));
    await frame.locator(dark).waitFor();
    await frame.locator(text).click();
    // The first three are the browser's.
    for (const key of ["Alt+ArrowDown", "Control+ArrowLeft", "Meta+ArrowRight", "PageDown", "ArrowRight"]) await page.keyboard.press(key);
    await until(() => page.evaluate(() => String(keys) === "34,39"), "the keys");
    await page.evaluate(() => (keys.length = document.body.style.color = ""));
    await page.emulateMedia({ media: "print" });
    assert.equal(await page.getByAltText("poster").isVisible(), true);
    assert.equal(await page.locator("bivalent-run iframe").isVisible(), false);
    assert.ok((await page.locator("bivalent-run").boundingBox()).height < height + 10);
    await page.emulateMedia({ media: "screen" });
  };
  await check(player(page), ["html:not(.dark)", "html.dark"], "h1");
  await view(page);
  await check(engine(page), ['html[data-theme="light"]', 'html[data-theme="dark"]'], ".embed-title");
  assert.equal((await view(page)).step, 12, "the deck's keys did not step the run");
});

test("Try it yourself fails without a network, and works once that is back", async (t) => {
  const { open } = await article(t, PAXOS);
  const page = await open("article.html");
  await page.route("**/embed.html*", (route) => route.abort("internetdisconnected"), { times: 1 });
  await player(page).getByRole("button", { name: "Try it yourself" }).click();
  await player(page).getByRole("button", { name: "Could not load. Try again" }).click();
  await engine(page).locator(".diagram").waitFor();
  page.faults.length = 0;
});

test("a read-only figure offers no intervention, and a missing player gives way to the engine", async (t) => {
  const { open } = await article(t, PAXOS, { attributes: "readonly" });
  const page = await open("article.html");
  await player(page).getByRole("button", { name: "Play" }).waitFor();
  await player(page).getByRole("button", { name: "Try it yourself" }).waitFor({ state: "hidden" });
  await page.evaluate(() => (document.querySelector("bivalent-run").player = "missing.html"));
  await engine(page).locator('[data-process="0"]').waitFor();
  page.faults.length = 0;
});

test("Play in the iframe that Share offers replays an endless run, and stops at its author's step", async (t) => {
  const { home, open, folder } = await weblog(t);
  const post = (name, body) => writeFileSync(join(folder, name), `<!doctype html><link rel="icon" href="icon.svg">${body}`);
  post("blank.html", "");
  const author = await open("blank.html", { reducedMotion: "reduce" });
  await author.goto(`${home.url}#v1/raft?name=opening&at=31&fig-pause=0`);
  await author.getByRole("button", { name: "Crash the leader" }).click();
  post("post.html", await sharedText(author, "Embed", "Any web page"));
  const { step: end } = await runView(author);
  await author.close();

  const page = await open("post.html", { viewport: { width: 716, height: 800 } });
  const play = page.frameLocator("iframe").getByRole("button", { name: "Play", exact: true });
  await play.waitFor();
  assert.ok((await page.locator("iframe").boundingBox()).height <= PHONE.viewport.height, "it fits a phone's screen");
  const inside = page.frames()[1];
  await inside.evaluate(() => {
    globalThis.steps = [];
    bivalent.addEventListener("step", ({ detail }) => steps.push(detail.step));
  });
  await play.click();
  await inside.waitForFunction((end) => steps.includes(0) && steps.at(-1) >= end, end);

  await play.waitFor();
  await page.keyboard.press("ArrowRight");
  assert.equal((await runView(inside)).step, end);
  assert.equal(await inside.evaluate(() => Math.max(...steps)), end);
  assert.ok(await inside.getByRole("button", { name: "Step", exact: true }).isDisabled());
});
