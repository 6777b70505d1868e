// Runs in somebody else's page: when they start, what they cost, and what they are like.

import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { command } from "./support/command.mjs";
import { TWO_VALUES } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, inBrowser, isDraft, sample, until } from "./support/support.mjs";
import { frames, inFirefox, load, scrollTo, shown, weblog } from "./support/weblog.mjs";

/** An article with five runs that have no light player. */
const FIVE_RUNS = ["paxos?n=3", "paxos?n=3&at=9", "paxos?n=5", "paxos?n=3&do=6:crash.0&notes=4:Look", "paxos?n=3&seed=7"]
  .map((link) => `${"<p>Text</p>".repeat(16)}<bivalent-run src="#v1/${link}"><img alt="a picture" src="icon.svg"></bivalent-run>`)
  .join("");
const article = (t, options) => weblog(t, { body: FIVE_RUNS, script: true, ...options });

const program = (asked) => asked.filter((path) => path.endsWith(".wasm"));
const firstPart = (asked) => asked.filter((path) => /^frame-.*\.wasm$/.test(path));

for (const [name, options, post, width] of [
  ["Chromium", {}, "", 1440],
  ["Firefox, in Chinese, as wide as a phone", inFirefox, "zh-Hans.html", 390],
]) {
  test(`a post with a strict policy has five runs of one download, none before it is seen (${name})`, inBrowser(name), async (t) => {
    const { home, open, asked } = await article(t, options);
    // So low that the post's first run is below the first screen, whatever letters the machine has.
    const page = await open(post, { viewport: { width, height: 500 } });
    await until(
      () => page.evaluate(() => customElements.get("bivalent-run") !== undefined),
      "the element to be known",
    );
    await page.evaluate(() => new Promise(requestAnimationFrame));
    assert.deepEqual(await frames(page), []);
    assert.deepEqual(asked, ["embed.js"]);

    for (let number = 0; number < 5; number++) {
      await scrollTo(page, number);
      // The next one may be in view already.
      const early = (await frames(page)).filter((other) => other > number + 1);
      assert.deepEqual(early, [], `at run ${number}`);
    }
    assert.equal(firstPart(asked).length, 1, "the program came once");
    assert.equal(new Set(program(asked)).size, program(asked).length, "each part came once at most");
    const told = await page.evaluate(() => ({
      isWide: document.documentElement.scrollWidth > innerWidth,
      here: location.origin,
      there: new URL(document.querySelector("bivalent-run").address).origin,
    }));
    assert.equal(told.isWide, false, "nothing is cut off");
    assert.equal(told.there, new URL(home.url).origin);
    assert.notEqual(told.there, told.here);

    const addresses = await page.evaluate((home) => {
      const run = document.createElement("bivalent-run");
      run.home = home;
      return ["#v1/paxos", "posts/paxos/#v1/paxos", "../paxos/#v1/paxos"].map((src) => Object.assign(run, { src }).address);
    }, home.url);
    assert.equal(new Set(addresses).size, 1, "a site generator's path is ignored");
  });
}

/** A run of the post: its frame from inside and from outside, and whether that is as high as what is in it. */
function frame(page, nth) {
  const inside = page.frameLocator(`bivalent-run >> nth=${nth} >> iframe`);
  const content = () => inside.locator("main.embed").evaluate((main) => main.getBoundingClientRect().height);
  const ofRun = (nth) => document.querySelectorAll("bivalent-run")[nth].shadowRoot.querySelector("iframe").clientHeight;
  const outside = () => page.evaluate(ofRun, nth);
  return { inside, outside, fits: async () => Math.abs((await content()) - (await outside())) <= 1 };
}

for (const [width, height, touch] of sample([[1440, 900, false], [390, 844, true]], 2)) {
  test(`an embed is as high as what is in it at ${width} px`, async (t) => {
    const { open } = await article(t);
    const page = await open("", { viewport: { width, height }, touch });
    await scrollTo(page, 1);
    const { inside, outside, fits } = frame(page, 1);
    await until(fits, "the frame to fit");
    const before = await outside();
    await inside.locator(".card-properties .lane-head").first().click();
    const reason = await inside.locator(".lane-why").boundingBox();
    const picture = await inside.locator(".card-picture").boundingBox();
    assert.ok(reason.y >= picture.y + picture.height, "the reason covers no process");
    assert.equal(await outside(), before, "what is read below it stays where it is");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth > innerWidth), false, "nothing is cut off");
  });
}

test("on a phone, an embed shows all of a long sentence", async (t) => {
  const { open } = await chromium(t);
  const page = await open("embed.html?embed=1#v1/raft?do=32:crash.3;52:ask.0.command.901&at=51", { simple: true, viewport: { width: 360, height: 664 }, touch: true, reducedMotion: "reduce" });
  const sentence = page.locator(".sentence > p", { hasText: "whose log is not behind its own" });
  assert.equal(await sentence.evaluate((text) => text.scrollHeight - text.clientHeight), 0);
});

test("on a phone, an embed's picture keeps its size while the run plays through a violation", async (t) => {
  const { open } = await chromium(t);
  // The figure goes on past the violation, so that its sentence passes for longer than a frame.
  const address = `embed.html?embed=1${TWO_VALUES}&fig-from=12&fig-to=24&fig-pause=0&fig-loop=1`;
  const page = await open(address, { simple: true, viewport: { width: 360, height: 664 }, touch: true });
  await page.locator(".stage").waitFor();
  await page.evaluate(() => bivalent.seek(12).then(() => bivalent.play()));
  const heightAt = async (sentence) => {
    const measure = (selector) => document.querySelector(selector) && document.querySelector(".card-picture").clientHeight;
    return (await page.waitForFunction(measure, sentence)).jsonValue();
  };
  assert.equal(await heightAt(".is-passing.is-watching"), await heightAt(".is-passing.is-broken"));
});

test("an embed keeps its height while its run goes on, also where lines are short", async (t) => {
  const { open } = await article(t);
  const page = await open("", { viewport: { width: 390, height: 844 }, touch: true });
  await scrollTo(page, 3);
  const { fits } = frame(page, 3);
  await until(fits, "the frame to fit");
  await page.evaluate(async () => {
    const run = document.querySelectorAll("bivalent-run")[3];
    const frame = run.shadowRoot.querySelector("iframe");
    const heights = new Set();
    new ResizeObserver(() => heights.add(frame.clientHeight)).observe(frame);
    for (let step = 0; step <= 18; step++) {
      await run.seek(step);
      await new Promise(requestAnimationFrame);
    }
    globalThis.heights = heights;
  });
  await until(fits, "the frame to fit still");
  const heights = await page.evaluate(() => [...globalThis.heights]);
  assert.equal(heights.length, 1, `${heights} px`);
});

test("a frame may run its scripts and open itself in full, and may not touch the page around it", async (t) => {
  const { home, open } = await weblog(t, { body: `<bivalent-run src="#v1/paxos?n=3&amp;at=4"></bivalent-run>` });
  const page = await open("");
  await load(page, home);
  await shown(page, 0);
  const sandbox = await page.evaluate(() => [...document.querySelector("bivalent-run").shadowRoot.querySelector("iframe").sandbox]);
  assert.deepEqual(sandbox.sort(), ["allow-popups", "allow-popups-to-escape-sandbox", "allow-same-origin", "allow-scripts"]);
  const inside = page.frames().find((frame) => frame.url().includes("embed=1"));
  const tried = await inside.evaluate(() => {
    const name = (act) => {
      try {
        return String(act());
      } catch (error) {
        return error.name;
      }
    };
    return [name(() => top.document.title), name(() => (top.location.href = "about:blank")), name(() => confirm("?"))];
  });
  assert.deepEqual(tried, ["SecurityError", "SecurityError", "false"]);
  page.faults = page.faults.filter((fault) => !/sandboxed/.test(fault));
  const opening = page.context().waitForEvent("page");
  await page.frameLocator("bivalent-run iframe").locator("a.in-full").click();
  const full = await opening;
  await full.locator('[data-process="0"]').waitFor();
  assert.equal(await full.locator("main.embed").count(), 0, "it is the whole page");
  assert.equal((await full.evaluate(() => bivalent.view())).step, 4);
});

test("an embed speaks the language around it and has the system's colours unless it is told others", async (t) => {
  const body = `<div lang="zh-Hans"><bivalent-run src="#v1/paxos?n=3"></bivalent-run></div>
    <div lang="zh-Hans"><bivalent-run src="#v1/paxos?n=3" lang="en" theme="light"></bivalent-run></div>`;
  const { home, open } = await weblog(t, { body });
  const page = await open("", { viewport: { width: 900, height: 1600 }, theme: "dark" });
  await load(page, home);
  for (const number of [0, 1]) await shown(page, number);
  const like = (number) =>
    page.frameLocator(`bivalent-run >> nth=${number} >> iframe`).locator("html").evaluate((html) => {
      const [red] = getComputedStyle(document.body).backgroundColor.match(/\d+/g);
      return [html.lang, Number(red) < 128 ? "dark" : "light"];
    });
  assert.deepEqual(await like(0), ["zh-Hans", "dark"]);
  assert.deepEqual(await like(1), ["en", "light"]);
});

test("an embed plays by itself if it is told to, and for nobody who wants less motion", NOT_IN_DRAFT, async (t) => {
  const body = ["autoplay", "", "autoplay readonly"]
    .map((attributes) => `<bivalent-run src="#v1/paxos?n=3" ${attributes}></bivalent-run>`)
    .join("");
  const { home, open } = await weblog(t, { body });
  const steps = (page) =>
    page.evaluate(() =>
      Promise.all([...document.querySelectorAll("bivalent-run")].map((run) => run.view().then(({ step }) => step))),
    );
  const page = await open("", { viewport: { width: 700, height: 2400 } });
  await load(page, home);
  for (const number of [0, 1, 2]) await shown(page, number);
  await until(async () => (await steps(page)).every((step, i) => i === 1 || step > 1), "both to go on");
  assert.equal((await steps(page))[1], 0, "the other stands still");

  const calm = await open("", { viewport: { width: 700, height: 2400 }, reducedMotion: "reduce" });
  await load(calm, home);
  for (const number of [0, 1, 2]) await shown(calm, number);
  await calm.evaluate(() => new Promise((done) => setTimeout(done, 1500)));
  assert.deepEqual(await steps(calm), [0, 0, 0]);
});

test("where a reader can only watch, time can be moved and nothing else, but by the page's own scripts", async (t) => {
  const { home, open } = await weblog(t, { body: `<bivalent-run src="#v1/paxos?n=3" readonly controls="full"></bivalent-run>` });
  const page = await open("", { viewport: { width: 700, height: 900 } });
  await load(page, home);
  await shown(page, 0);
  const frame = page.frameLocator("bivalent-run iframe");
  await frame.locator('[data-process="0"]').click({ force: true });
  await frame.locator(".stage-drawing").press("c").catch(() => {});
  assert.equal(await frame.locator(".menu").count(), 0);
  assert.equal(await frame.getByRole("button", { name: "Undo" }).count(), 0);
  await frame.getByRole("button", { name: "Step", exact: true }).click();
  const run = (call) => page.evaluate(call);
  await until(async () => (await run(() => document.querySelector("bivalent-run").view().then(({ step }) => step))) === 1, "one step");
  assert.doesNotMatch(await run(() => document.querySelector("bivalent-run").link()), /crash/);
  const { view } = await run(() => document.querySelector("bivalent-run").command({ act: { act: "crash.1" } }));
  assert.equal(view.processes[1].status, "crashed");
});

test("attributes and properties say what an embed is like", async (t) => {
  const link = "#v1/paxos?n=3&at=4";
  const body = `<bivalent-run src="${link}" controls="none" theme="dark" lang="zh-Hans" readonly></bivalent-run>
    <bivalent-run src="${link}" controls="full"></bivalent-run>`;
  const { home, open } = await weblog(t, { body });
  const page = await open("", { viewport: { width: 900, height: 1600 } });
  await load(page, home);
  await shown(page, 0);
  await shown(page, 1);
  const [first, second] = [0, 1].map((nth) => page.frameLocator(`bivalent-run >> nth=${nth} >> iframe`));
  assert.equal(await first.locator("html").getAttribute("data-theme"), "dark");
  assert.equal(await first.locator("html").getAttribute("lang"), "zh-Hans");
  assert.equal(await first.locator(".card-play").count(), 0);
  assert.equal(await first.locator(".stage-drawing").evaluate((it) => it.closest("[inert]") !== null), true);
  assert.equal(await second.locator(".card-play").count(), 1);
  assert.equal(await second.locator(".speed select").count(), 1);
  assert.equal(await second.locator("html").getAttribute("lang"), "en");

  const properties = await page.evaluate(() => {
    const run = document.querySelector("bivalent-run");
    return [run.src, run.controls, run.theme, run.readonly, run.autoplay, run.label];
  });
  assert.deepEqual(properties, [link, "none", "dark", true, false, "Bivalent"]);
  await page.evaluate(async () => {
    const run = document.querySelector("bivalent-run");
    await run.seek(7);
    Object.assign(run, { controls: "min", theme: "light", readonly: false, lang: "en" });
  });
  await first.locator('html[data-theme="light"][lang="en"] .card-play').waitFor();
  assert.equal(await first.locator(".stage-drawing").evaluate((it) => it.closest("[inert]")), null);
  const { step } = await page.evaluate(() => document.querySelector("bivalent-run").view());
  assert.equal(step, 7, "the run goes on where it was");

  const full = await second.locator("a.in-full").getAttribute("href");
  assert.equal(full.startsWith(`${home.url}#v1/paxos?begin&n=3&at=4`), true, full);
});

test("an overlay is embedded with its ring, its lookups and the way on", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?embed=1#v1/pastry?nodes=64&seed=7&do=route.3.9f2c");
  await page.locator(".embed-overlay canvas").first().waitFor();
  await page.getByText("delivered at node 9a29, the closest live node").waitFor();
  const link = () => page.getByRole("link", { name: "Open full version" }).getAttribute("href");
  const before = await link();
  assert.match(before, /route\.3\.9f2c/);
  await page.getByRole("button", { name: "Look up another key" }).click();
  await until(async () => (await link()) !== before, "another lookup");
  assert.match(await link(), /route\.3\.9f2c;route\.0\./);
  await page.getByRole("button", { name: /^Crash / }).click();
  await until(async () => /kill\.\d+/.test(await link()), "a crash");
});

test("without scripts, and without WebAssembly, there is a picture", async (t) => {
  const { open } = await article(t);
  const plain = await open("", { scripts: false });
  await plain.locator("bivalent-run img").first().scrollIntoViewIfNeeded();
  assert.equal(await plain.locator("bivalent-run img").first().isVisible(), true);

  const old = await open("", {
    before: (page) => page.addInitScript(() => delete globalThis.WebAssembly),
  });
  await old.locator("bivalent-run").first().scrollIntoViewIfNeeded();
  await until(
    () => old.locator("bivalent-run img").first().evaluate((img) => img.complete && img.naturalWidth > 0 && img.checkVisibility()),
    "the picture to be shown",
  );
  assert.deepEqual(await frames(old), []);
});

test("an embed whose program does not load leaves the author's picture, or says why", async (t) => {
  const body = `<bivalent-run src="#v1/paxos?n=3"><img alt="a picture" src="icon.svg"></bivalent-run>
    <bivalent-run src="#v1/paxos?n=3"></bivalent-run>`;
  const { home, open } = await weblog(t, { body });
  const page = await open("", {
    viewport: { width: 900, height: 1200 },
    before: (page) => page.route("**/*.wasm", (route) => route.abort()),
  });
  await load(page, home);
  await page.locator("bivalent-run").nth(1).frameLocator("iframe").getByText("The connection was lost").waitFor();
  await until(async () => String(await frames(page)) === "1", "the removal of the first frame");
  await until(() => page.locator("bivalent-run img").isVisible(), "the picture");
  page.faults.length = 0;
});

test("a link that cannot be opened leaves the author's picture and tells the page, and shows no other run", async (t) => {
  const body = `<bivalent-run src="#v1/paxoz?n=3"><img alt="a picture" src="icon.svg"></bivalent-run>
    <bivalent-run src="#v1/paxoz?n=3"></bivalent-run>
    <bivalent-run src="#v1/paxos?n=3&amp;do=6:crash.0;cra"></bivalent-run>`;
  const { home, open } = await weblog(t, { body });
  const page = await open("", { viewport: { width: 900, height: 1600 } });
  await page.evaluate(() => {
    globalThis.errors = [];
    for (const run of document.querySelectorAll("bivalent-run")) {
      run.addEventListener("error", ({ detail }) => globalThis.errors.push(detail.message));
    }
  });
  await load(page, home);
  const [, second, third] = [0, 1, 2].map((nth) => frame(page, nth).inside);
  await second.getByText("there is no protocol `paxoz`").waitFor();
  await third.locator(".card-warnings .warning", { hasText: "This link is incomplete" }).waitFor();
  await until(async () => String(await frames(page)) === "1,2", "the removal of the first frame");
  await until(() => page.locator("bivalent-run img").isVisible(), "the picture");
  assert.equal(await second.locator("[data-process]").count(), 0);
  const told = await page.evaluate(() => globalThis.errors);
  assert.equal(told.length, 2, "each says it once");
  for (const message of told) assert.match(message, /there is no protocol/);
  const asked = page.evaluate(() => document.querySelector("bivalent-run").view().catch((error) => error.message));
  assert.match(await asked, /there is no protocol/);
});

test("a browser that keeps nothing shows runs all the same", async (t) => {
  const { open } = await article(t);
  const page = await open("", {
    before: (page) =>
      page.addInitScript(() => {
        for (const name of ["localStorage", "sessionStorage"]) {
          Object.defineProperty(globalThis, name, {
            get() {
              throw new DOMException("denied", "SecurityError");
            },
          });
        }
      }),
  });
  await scrollTo(page, 0);
});

test("an embed strikes the clause that is off, and replays with it unless it can only be watched", async (t) => {
  const run = (more) => `<bivalent-run src="${TWO_VALUES}&fig-title=Two" ${more}></bivalent-run>`;
  const { home, open } = await weblog(t, { body: run("") + run("readonly") });
  const page = await open("", { viewport: { width: 700, height: 2000 }, reducedMotion: "reduce" });
  await load(page, home);
  const [free, watched] = [0, 1].map((nth) => frame(page, nth).inside);
  for (const embed of [free, watched]) {
    await embed.locator(".off-rule del", { hasText: "If they report votes" }).waitFor();
    assert.equal(await embed.locator(".broken-rule").count(), 0);
    assert.equal(await embed.locator(".embed-title").textContent(), "Two");
  }
  assert.equal(await watched.locator(".sentence button").count(), 0);

  await free.getByRole("button", { name: "Replay with the rule" }).click();
  await free.locator(".sentence", { hasText: "makes the difference" }).waitFor();
  assert.equal(await free.locator(".off-rule").count(), 0);
  assert.equal(await free.locator(".embed-title").textContent(), "Paxos");
});

test("a thumb on the timeline leaves the run where it is, and readers do not see what a script did wrong", async (t) => {
  const { home, open } = await weblog(t, { body: `<bivalent-run src="#v1/paxos?n=3&amp;at=9"></bivalent-run>` });
  const page = await open("", { viewport: { width: 390, height: 844 }, touch: true });
  await load(page, home);
  await shown(page);
  const { inside } = frame(page, 0);
  const { x, y, width, height } = await inside.locator(".track input").boundingBox();
  await page.touchscreen.tap(x + width / 4, y + height / 2);
  const refused = await page.evaluate(() =>
    document.querySelector("bivalent-run").command({ act: { act: "crsh.0" } }).catch((error) => error.message),
  );
  assert.match(refused, /crsh/);
  assert.equal(await page.evaluate(() => document.querySelector("bivalent-run").view().then((view) => view.step)), 9);
  assert.equal(await inside.locator(".embed-error").count(), 0);
});

const README = `<bivalent-run src="#v1/paxos?n=3&amp;seed=7"></bivalent-run>`;

for (const [name, options] of [["Chromium", {}], ["Firefox", inFirefox]]) {
  for (const where of ["another site", "a local file"]) {
    test(`a process can be crashed in an embed on ${where} (${name})`, inBrowser(name), async (t) => {
      const { home, open, folder } = await weblog(t, options);
      const file = join(folder, "plain.html");
      const head = `<!doctype html><meta charset="utf-8"><link rel="icon" href="icon.svg">`;
      writeFileSync(file, `${head}<script src="${home.url}embed.js" async></script>${README}`);
      const page = await open(where === "a local file" ? pathToFileURL(file).href : "plain.html");
      await shown(page);
      const inside = await until(() => page.frames().find((frame) => frame.url().includes("embed=1")), "the frame");
      const centre = (selector) => {
        const { x, y, width, height } = document.querySelector(selector)?.getBoundingClientRect() ?? {};
        return width ? { x: x + width / 2, y: y + height / 2 } : null;
      };
      // By the mouse of the outer page, so that a frame that is invisible or takes no clicks fails.
      const click = async (selector) => {
        const { x, y } = await until(() => inside.evaluate(centre, selector), selector);
        const [left, top, opacity] = await page.evaluate(() => {
          const frame = document.querySelector("bivalent-run").shadowRoot.querySelector("iframe");
          const { x, y } = frame.getBoundingClientRect();
          return [x, y, getComputedStyle(frame).opacity];
        });
        assert.equal(opacity, "1");
        if (name === "Chromium" || where === "another site") return page.mouse.click(left + x, top + y);
        // The mouse of Firefox's driver does not reach from a local file into a frame of the web.
        await inside.evaluate(() => {
          const process = document.querySelector('[data-process="1"] [tabindex="0"]');
          process.focus();
          process.dispatchEvent(new KeyboardEvent("keydown", { key: "c", bubbles: true }));
        });
      };
      // A second click would restart the process, so only one that has not reached the frame is repeated.
      await inside.evaluate(() => {
        for (const type of ["click", "keydown"]) addEventListener(type, () => (globalThis.isReached = true), true);
      });
      await until(async () => {
        await click('[data-process="1"] .body-of');
        return inside.evaluate(() => globalThis.isReached);
      }, "the click");
      const status = () => document.querySelector("bivalent-run").view().then((view) => view.processes[1].status);
      await until(async () => (await page.evaluate(status)) === "crashed", "the crash");
    });
  }
}

test("properties that were set before the script loaded take effect", async (t) => {
  const { home, open } = await weblog(t, { body: `<bivalent-run src="#v1/raft?n=3"></bivalent-run><bivalent-run></bivalent-run>` });
  const page = await open("", { viewport: { width: 900, height: 1600 } });
  await page.evaluate(() => {
    const [first, second] = document.querySelectorAll("bivalent-run");
    // As routers do that rewrite every `src` of a page that they fetched.
    first.src = undefined;
    Object.assign(second, { src: "#v1/pbft", width: 400, readonly: true });
  });
  await load(page, home);
  for (const number of [0, 1]) await shown(page, number);
  const described = () =>
    Promise.all(
      [...document.querySelectorAll("bivalent-run")].map(async (run) => [
        (await run.view()).protocol,
        getComputedStyle(run).maxWidth === "400px",
        run.hasAttribute("readonly"),
      ]),
    );
  assert.deepEqual(await page.evaluate(described), [["raft", false, false], ["pbft", true, true]]);
  await page.evaluate(() => (document.querySelector("bivalent-run").src = "#v1/mutex"));
  assert.equal((await page.evaluate(described))[0][0], "mutex");
});

test("an exercise opens in an embed; a lesson or an address without a run raises an error", async (t) => {
  const refused = {
    "?lesson=adversary&amp;beat=4": /A lesson cannot be embedded/,
    "?exercise=three-generals,no-such-exercise": /This exercise does not exist/,
    "v1/paxos?n=3": /set src to a link/,
    "": /set src to a link/,
  };
  const body = ["?exercise=three-generals", ...Object.keys(refused)].map((src) => `<bivalent-run src="${src}"></bivalent-run>`);
  const { home, open } = await weblog(t, { body: body.join("") });
  const page = await open("", { viewport: { width: 900, height: 3000 } });
  await page.evaluate(() => {
    const runs = [...document.querySelectorAll("bivalent-run")].slice(1);
    const error = (run) => new Promise((done) => run.addEventListener("error", ({ detail }) => done(detail.message)));
    globalThis.errors = Promise.all(runs.map(error));
  });
  await load(page, home);
  assert.equal(await page.evaluate(() => document.querySelector("bivalent-run").view().then((view) => view.protocol)), "pbft");
  await frame(page, 0).inside.locator(".question").waitFor();
  const errors = await page.evaluate(() => globalThis.errors);
  Object.values(refused).forEach((expected, i) => assert.match(errors[i], expected));
});

/** The code of *Share* → *Any web page* for typical runs: a name, the picture that proves the result, and the address. */
const CENSUS = readFileSync(new URL("plain_frames.tsv", import.meta.url), "utf8").trim().split("\n").slice(1).map((row) => row.split("\t"));
const PICTURES = { network: ".stage", diagram: ".diagram", table: ".ledger", history: ".lab", ring: ".embed-overlay" };
const censusAddress = (name) => CENSUS.find((row) => row[0] === name)[2];

/** Returns every row of the census and every scenario with a rule off, or only a few rows for a draft. */
function plainFrames() {
  if (isDraft) return CENSUS.filter(([name]) => ["paxos-rule", "pbft-crash", "table"].includes(name));
  const broken = ({ name, scenarios }) =>
    scenarios.filter((it) => it.broken.length > 0).map((it) => [`${name}, ${it.name}`, undefined, `embed.html${it.link}`]);
  return [...CENSUS, ...JSON.parse(command("list", "--json")).protocols.flatMap(broken)];
}

/** Opens an address in a plain iframe on a phone. Returns the frame, a function that resizes it, and the story of its run. */
async function plainFrame(t, address) {
  const { home, open, folder } = await weblog(t);
  const element = `<iframe src="${home.url}${address}" width="358" height="600" frameborder="0"></iframe>`;
  writeFileSync(join(folder, "frame.html"), `<!doctype html><meta name="viewport" content="width=device-width"><link rel="icon" href="data:,">${element}`);
  const page = await open("frame.html", { viewport: { width: 390, height: 664 }, touch: true, reducedMotion: "reduce" });
  await page.frameLocator("iframe").locator(".card-picture").waitFor();
  const inside = page.frames()[1];

  const resize = async (width, height) => {
    await page.locator("iframe").evaluate((frame, size) => Object.assign(frame, size), { width, height });
    await inside.waitForFunction((width) => innerWidth === width, width);
  };
  // The engine answers in order, so the embed has its own story by then.
  const tell = async () => {
    const view = await bivalent.view();
    // A history and a large overlay are not runs.
    if (!view) return null;
    return (await bivalent.command({ story: { link: view.link, end: view.target || null } })).story;
  };
  return { inside, resize, story: await inside.evaluate(tell) };
}

/** Returns what a plain frame cuts off, or lacks for a picture of `least` pixels. It runs in the frame. */
async function layoutFaults(least) {
  await new Promise(requestAnimationFrame);
  const isOutside = (control) => {
    const { left, top, right, bottom } = control.getBoundingClientRect();
    return Math.min(left, top, innerWidth - right, innerHeight - bottom) < -0.5;
  };
  // A picture may scroll.
  const controls = [...document.querySelectorAll(".embed :is(button, a, select)")].filter((it) => !it.closest(".card-picture"));
  const faults = controls.filter(isOutside).map((it) => `${it.ariaLabel ?? it.textContent} is clipped`);

  const [title, picture] = [".embed-title", ".card-picture"].map((part) => document.querySelector(part));
  if (title.scrollHeight > title.clientHeight) faults.push("the title is cut");
  if (picture.clientHeight < least) faults.push(`the picture has ${picture.clientHeight} px`);
  return faults;
}

const seek = (inside, step) => inside.evaluate((step) => bivalent.seek(step), step);
const showsPicture = (inside, picture) => inside.locator(`.card-picture > ${PICTURES[picture]}`).waitFor();

for (const [name, picture, address] of plainFrames()) {
  test(`on a phone, a plain frame shows its title, its evidence and its controls (${name})`, async (t) => {
    const { inside, resize, story } = await plainFrame(t, address);
    const check = async (when, least) => assert.deepEqual(await inside.evaluate(layoutFaults, least), [], when);
    await check("at the opening", 290);

    if (story) await seek(inside, story.end);
    if (picture) await showsPicture(inside, picture);
    await check("at the result", 290);

    await resize(288, 540);
    await check("in a small frame", 0);
    if (!story) return;

    await inside.evaluate(async () => {
      const { id } = (await bivalent.view()).processes.find((it) => it.status === "up");
      await bivalent.command({ act: { act: `crash.${id}` } });
    });
    await inside.locator(".embed-back").waitFor();
    if (picture) await showsPicture(inside, picture);
    await check("after a move", 0);
  });
}

test("on a phone, a plain frame follows its chapters until the reader chooses a picture", async (t) => {
  const { inside, story } = await plainFrame(t, censusAddress("pbft-crash"));
  const chapters = story.stops.filter((stop) => stop.chapter);
  for (const [step, picture] of [[0, "network"], [chapters.at(-1).step, "diagram"], [story.end, "diagram"]]) {
    await seek(inside, step);
    await showsPicture(inside, picture);
  }

  await inside.getByRole("tab", { name: "Phases" }).tap();
  await seek(inside, 0);
  await until(async () => (await inside.getByRole("slider").inputValue()) === "0", "the first step");
  await showsPicture(inside, "diagram");
});

test("a plain frame follows its fragment, and shows no other run in place of a bad link", async (t) => {
  const { open } = await chromium(t);
  const page = await open("embed.html#v1/raft?n=3&fig-view=stage");
  await page.locator('[data-process="2"]').waitFor();
  await page.evaluate(() => (location.hash = "#v1/paxoz"));
  await page.getByText("there is no protocol `paxoz`").waitFor();
  assert.equal(await page.locator("[data-process]").count(), 0);
});
