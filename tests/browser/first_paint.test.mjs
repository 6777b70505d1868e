// The page before, while and after its program loads; and that it needs nothing but its own folder.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./axe.mjs";
import { NOT_IN_DRAFT, chromium, firefox, ready, until } from "./support.mjs";

for (const [name, viewport] of [["desk", { width: 1440, height: 900 }], ["phone", { width: 390, height: 844 }]]) {
  test(`the first picture is there before any program, and turns into the run without a jump (${name})`, async (t) => {
    const { open } = await chromium(t, { fresh: true });
    let release;
    const released = new Promise((done) => (release = done));
    const page = await open("", {
      viewport,
      reducedMotion: "reduce",
      panels: "",
      before: (page) =>
        page.route("**/*.wasm", async (route) => {
          await released;
          await route.continue();
        }),
    });
    await page.locator("#skeleton .dot").waitFor();
    assert.equal(await page.locator("#failure").isVisible(), false);
    await accessible(page);
    const places = (selector) =>
      page.locator(selector).evaluateAll((found) => found.map((one) => {
        const { x, y, width, height } = one.getBoundingClientRect();
        return [x + width / 2, y + height / 2].map(Math.round);
      }));
    const [before] = await places("#skeleton .puzzle .stage-room");

    release();
    await page.locator('[data-process="0"]').waitFor();
    assert.deepEqual((await places(".stage-room"))[0], before, "the stage is where it was");
  });
}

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
  const title = page.getByRole("heading", { name: /^三台计算机要就一个值达成一致。\s*试试阻止它们。$/ });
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
    await page.locator("#skeleton").getByRole("heading", { name: title }).waitFor();
    assert.ok((await page.title()).includes(title));
    assert.doesNotMatch(await page.locator("#app").innerText(), /Three computers|三台计算机/);
    await page.release();
  }
});

test("where the program cannot come, the page says so", async (t) => {
  const { open } = await chromium(t, { fresh: true });
  for (const theme of ["light", "dark"]) {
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
