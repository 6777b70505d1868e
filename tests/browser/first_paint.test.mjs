// The page before, while and after its program loads; and that it needs nothing but its own folder.

import assert from "node:assert/strict";
import { test } from "node:test";
import { OPENING_LINK } from "../../tools/site/opening.mjs";
import { accessible } from "./support/axe.mjs";
import { NOT_IN_DRAFT, chromium, firefox, ready, sample, unsealed, until } from "./support/support.mjs";

/** Opens the home page and holds back the files that match `held`. Returns the page and a function that lets them load. */
async function openLoading(open, options = {}, held = "**/*.wasm") {
  let release;
  const released = new Promise((done) => (release = done));
  const before = async (page) => {
    await options.before?.(page);
    await page.route(held, (route) => released.then(() => route.continue()));
  };
  return { page: await open("", { panels: "", ...options, before }), release };
}

/** Returns the one image of the opening run that is visible, once it has loaded. */
async function openingImage(page) {
  const image = page.locator("#skeleton .puzzle img:visible");
  await until(() => image.evaluate((it) => it.complete && it.currentSrc), "the opening image");
  return image;
}

/** Returns the SVG source of an image. */
const sourceOf = (image) => image.evaluate(async (it) => (await fetch(it.currentSrc)).text());

/** Returns the centre and the diameter of each visible process, from left to right. It runs in the page. */
function processPlaces(root) {
  const names = [...root.querySelectorAll("text")].filter((text) => /^p\d$/.test(text.textContent));
  const visible = names.filter((text) => text.getBoundingClientRect().width > 0 && getComputedStyle(text).visibility === "visible");
  const boxes = visible.map((text) => text.parentElement.parentElement.querySelectorAll("circle")[1].getBoundingClientRect());
  return boxes.map(({ x, y, width }) => [x + width / 2, y + width / 2, width]).sort(([a], [b]) => a - b);
}

test("the app takes over from the opening animation without a jump", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  // Each size has another layout in tools/site/opening.mjs.
  for (const [width, height] of sample([[1280, 800], [1280, 1024], [1280, 720], [390, 844], [390, 664]], 3)) {
    await t.test(`${width} × ${height}`, async () => {
      const { page, release } = await openLoading(open, { viewport: { width, height }, reducedMotion: "reduce" });
      const image = await openingImage(page);
      const [box, svg] = [await image.boundingBox(), await sourceOf(image)];
      release();
      await page.locator('[data-process="0"]').waitFor();
      assert.deepEqual(await page.locator(".stage-room").boundingBox(), box);
      const after = await page.locator(".stage-room").evaluate(processPlaces);

      // A page cannot look into an image, so the image is opened as a document of the same size.
      await page.route("**/image.svg", (route) => route.fulfill({ contentType: "image/svg+xml", body: svg }));
      await page.setViewportSize({ width: Math.round(box.width), height: Math.round(box.height) });
      await page.goto(new URL("image.svg", page.url()).href);
      const inImage = await page.locator(":root").evaluate(processPlaces);
      const before = inImage.map(([x, y, diameter]) => [box.x + x, box.y + y, diameter]);
      assert.deepEqual([before.length, after.length], [3, 3]);
      const jump = Math.max(...before.flat().map((value, index) => Math.abs(value - after.flat()[index])));
      assert.ok(jump <= 8, `the processes jump from ${JSON.stringify(before)} to ${JSON.stringify(after)}`);
      await page.release();
    });
  }
});

test("the opening animation shows the run that the app plays", async (t) => {
  const { open } = await chromium(t);
  const page = await open("", { reducedMotion: "reduce" });
  await page.locator('[data-process="0"]').waitFor();
  const fields = (link) => link.slice(link.indexOf("#")).split(/[?&]/).filter((field) => !/^(at|d)=/.test(field)).sort();
  assert.deepEqual(fields(unsealed(await page.evaluate(() => bivalent.link()))), fields(OPENING_LINK));
});

test("the opening animation moves before any program has loaded, unless motion is reduced", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const shown = async (reducedMotion) => openingImage((await openLoading(open, { reducedMotion })).page);
  const [still, moving] = [await shown("reduce"), await shown("no-preference")];
  const first = await still.screenshot();
  const frames = new Set();
  await until(async () => frames.add((await moving.screenshot()).toString("base64")).size > 3, "four different frames");
  assert.ok(first.equals(await still.screenshot()), "the still picture has changed");
});

test("only the opening animation in the reader's theme and language is downloaded", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const [light, dark] = ['fill="#ffffff"', 'fill="#1c1f23"'];
  for (const [theme, stored, language, fill, word] of sample([
    ["light", "system", "en", light, "decided"],
    ["dark", "system", "zh-CN", dark, "决定"],
    ["light", "dark", "en", dark, "decided"],
    ["dark", "light", "zh-CN", light, "决定"],
  ], 3)) {
    const requests = [];
    const before = (page) => {
      page.on("request", (request) => request.url().includes("/opening-") && requests.push(request.url()));
      return page.addInitScript((name) => localStorage.setItem("bivalent.theme", name), stored);
    };
    const { page } = await openLoading(open, { theme, language, before });
    const image = await openingImage(page);
    assert.equal(requests.length, 1);
    const svg = await sourceOf(image);
    assert.ok(svg.includes(fill) && svg.includes(word), `${theme}, ${stored}, ${language}`);
    await page.release();
  }
});

test("a click on the card before the app has loaded is recorded and acknowledged", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const hasBegun = (page) => page.evaluate(() => globalThis.bivalent?.link().then(() => true, () => false));
  for (const [held, act] of [
    ["**/*.wasm", (page) => page.locator(".puzzle .stage-room").tap()],
    ["**/*.wasm", (page) => page.getByRole("button", { name: "Try it yourself" }).press("Enter")],
    // The program has replaced the first paint with a copy.
    ["**/engine-*.wasm", (page) => until(() => hasBegun(page)).then(() => page.locator(".puzzle .stage-room").click())],
  ]) {
    const { page } = await openLoading(open, { touch: true }, held);
    await page.getByRole("heading", { name: "Make them disagree." }).click();
    assert.equal(await page.locator("html.has-clicked").count(), 0);
    await accessible(page);
    await act(page);
    assert.equal(await page.locator("html.has-clicked").count(), 1);
    assert.equal(await page.getByRole("status").innerText(), "Loading your first challenge…");
    await page.release();
  }
});

test("a tile that is clicked before the app has loaded keeps the language of the address", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  const page = await open("?lang=zh-Hans", { panels: "", before: (page) => page.route("**/*.wasm", () => {}) });
  await page.locator('#skeleton [data-algorithm="pbft"]').click();
  await page.waitForURL("**/?algorithm=pbft&lang=zh-Hans", { waitUntil: "domcontentloaded" });
  assert.equal(await page.locator("html").getAttribute("lang"), "zh-Hans");
});

test("the first picture speaks the reader's language, and stays until the engine is there", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  let release;
  const released = new Promise((done) => (release = done));
  const page = await open("", {
    language: "zh-CN",
    panels: "",
    before: (page) =>
      page.route("**/engine-*.wasm", async (route) => {
        await released;
        await route.continue();
      }),
  });
  const title = page.getByRole("heading", { name: /^三台计算机要就一个值达成一致。\s*让它们产生分歧。$/ });
  await title.waitFor();
  const hasBegun = () => page.evaluate(() => globalThis.bivalent?.link().then(() => true, () => false));
  await until(hasBegun, "the page's own program");
  assert.equal(await page.locator("#skeleton").count(), 1);
  await title.waitFor();
  release();
  await page.locator('[data-process="0"]').waitFor();
  assert.equal(await page.locator("#skeleton").count(), 0);
});

test("the first paint of an algorithm or a lesson names it, and not the home page", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  for (const [address, language, title] of [
    ["#v1/raft?at=10", "en", "Raft"],
    ["?lesson=mutex", "en", "Mutual exclusion"],
    ["?lesson=mutex", "zh-CN", "互斥"],
  ]) {
    const page = await open(address, { language, before: (page) => page.route("**/*.wasm", () => {}) });
    await page.waitForLoadState("load");
    const fetched = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
    assert.deepEqual(fetched.filter((name) => name.includes("/opening-")), []);
    await page.locator("#skeleton").getByRole("heading", { name: title }).waitFor();
    assert.ok((await page.title()).includes(title));
    assert.doesNotMatch(await page.locator("#app").innerText(), /Three computers|三台计算机/);
    await page.release();
  }
});

test("where the program cannot come, the page says so", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  for (const theme of sample(["light", "dark"], 2)) {
    const page = await open("", {
      theme,
      before: (page) => page.route("**/*.wasm", (route) => route.abort()),
    });
    await page.locator("#failure").waitFor();
    const { y, height } = await page.locator("#failure").boundingBox();
    assert.ok(y >= 0 && y + height <= page.viewportSize().height, "it is in sight");
    assert.match(await page.locator("#failure").innerText(), /connection was lost[^]*网络连接/);
    assert.equal(await page.locator("#skeleton").count(), 0);
    await accessible(page);
    page.faults.length = 0;
  }
});

test("a sandbox in which nothing can run is named", async (t) => {
  const { open, url } = await chromium(t, { fresh: true });
  const page = await open("", {
    before: (page) =>
      page.route("**/host.html", (route) =>
        route.fulfill({ contentType: "text/html", body: `<iframe sandbox="allow-scripts" src="${url}#v1/paxos"></iframe>` }),
      ),
  });
  await page.goto(`${url}host.html`);
  await page.frameLocator("iframe").getByText("allow-same-origin is missing").waitFor();
  page.faults.length = 0;
});

test("the page works below any path", async (t) => {
  const { open } = await chromium(t, { base: "/some/where/below/", fresh: true });
  const page = await open();
  await ready(page);
  await page.locator('[data-process="0"]').waitFor();
});

test("Firefox opens the page too", NOT_IN_DRAFT, async (t) => {
  const { open } = await firefox(t);
  const page = await open();
  await ready(page);
});
