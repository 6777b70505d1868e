// A run given away as a file, and taken back: the page and the command make the same bytes.

import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import puppeteer from "puppeteer-core";
import { accessible } from "./support/axe.mjs";
import { command } from "./support/command.mjs";
import { useTool } from "./support/frame.mjs";
import { download, openShare, sharedText } from "./support/sharing.mjs";
import { NOT_IN_DRAFT, chromium, firefox, sample, unsealed, until } from "./support/support.mjs";

const folder = mkdtempSync(join(tmpdir(), "bivalent-exports-"));

/** A run with everything in it that a file has to tell. */
const RUN =
  "#v1/paxos?n=3&seed=4&loss=100&do=6:crash.0;14:recover.0;dup.1-4&at=30&notes=6:%3Cb%3Ehere%3C%2Fb%3E%3B%23";
/** The kinds of file under Data that the command writes too. */
const KINDS = [
  ["Web page", "网页", "html"],
  ["Diagram (SVG)", "示意图（SVG）", "svg"],
  ["Diagram (PNG)", "示意图（PNG）", "png"],
  ["Text", "文本", "text"],
  ["Mermaid", "Mermaid", "mermaid"],
  ["PlantUML", "PlantUML", "plantuml"],
  ["JSON", "JSON", "json"],
];

const digest = async (page) => (await page.evaluate(() => bivalent.view())).digest;
const link = (page) => page.evaluate(() => location.hash).then(unsealed);

/** A run with notes in two languages, and one character that the font of pictures has not. */
const NOTED = `${RUN};12:它落后了;20:于是重来 🎉 π ≥ 3 → «да»`;
const THEMES = ["light", "dark"];
const LOOKS = [["en", "light"], ["zh-Hans", "dark"]];

/** The choice under Data that ends a file where the command does. */
const ONLY_TO_STEP = /^(Only to step 30|只到第 30 步)$/;

/** The bytes of a file as the command writes it. */
function written(run, format, language, theme) {
  const file = join(folder, "written");
  const options = ["--format", format, "--theme", theme, "--out", file];
  command("--lang", language, "export", run, ...options);
  return readFileSync(file);
}

test("the page and the command write the same bytes, in both languages and both themes", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const [language, theme] of LOOKS) {
    const page = await open(`?lang=${language}&tab=play${NOTED}`, { theme });
    await (await openShare(page, "Data")).getByRole("button", { name: ONLY_TO_STEP }).click();
    for (const [english, chinese, format] of KINDS) {
      await openShare(page, "Data", language === "en" ? english : chinese);
      const { name, bytes } = await download(page);
      const expected = written(NOTED, format, language, theme);
      assert.ok(bytes.equals(expected), `${format}, ${language}, ${theme}`);
      assert.match(name, /^paxos-step30\.[a-z.]+$/);
    }
    await page.release();
  }
});

test("animations can be cancelled and made again, and equal the command's", NOT_IN_DRAFT, async (t) => {
  const figure = "#v1/paxos?n=3&at=4&fig-view=stage&fig-names=北京,Paris&notes=2:你好 🎉";
  const { open } = await chromium(t);
  let allow;
  const allowed = new Promise((resolve) => (allow = resolve));
  const page = await open(`?lang=en&tab=play${figure}`, {
    before: (page) => page.context().route("**/raster*.wasm", (route) => allowed.then(() => route.continue()).catch(() => {})),
  });
  const panel = await openShare(page, "Picture", "GIF");
  const isEncoder = (worker) => worker.url().includes("raster");
  await until(() => page.workers().some(isEncoder), "the encoder to start");
  await panel.getByRole("progressbar").waitFor();
  await accessible(page);
  await panel.getByRole("button", { name: "Cancel" }).click();
  await until(() => !page.workers().some(isEncoder), "the encoder to end");
  allow();
  await panel.getByRole("button", { name: "Try again" }).click();
  await panel.getByRole("status").filter({ hasText: "appear as boxes: 🎉" }).waitFor();
  const gif = await download(page);
  assert.match(gif.name, /^paxos-\w+\.gif$/);
  assert.ok(gif.bytes.equals(written(figure, "gif", "en", "light")));

  await openShare(page, "Picture", "Animated SVG");
  await page.locator('.share-preview img[src^="data:image/svg"]').waitFor();
  assert.ok((await download(page)).bytes.equals(written(figure, "animated-svg", "en", "light")));
});

test("slides are an archive with an SVG and a PNG for each caption", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lang=en&tab=play#v1/commit?n=2&at=4&notes=1:First;3:Second");
  await openShare(page, "Picture", "Slides");
  await page.getByText("-slides.zip").waitFor();
  await page.locator(".share-preview img").evaluate((image) => image.decode());
  const archive = (await download(page)).bytes.toString("latin1");
  assert.deepEqual([...new Set(archive.match(/-\d\.(svg|png)/g))], ["-1.svg", "-2.svg", "-1.png", "-2.png"]);
  assert.deepEqual(archive.match(/>First<|>Second<|\x89PNG/g), [">First<", ">Second<", "\x89PNG", "\x89PNG"]);
});

test("Share saves a ready-made comparison, and opens it in the editor", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lang=en&tab=play#v1/attempts?n=2&at=4");
  const panel = await openShare(page, "Picture", "Comparison");
  await panel.getByRole("button", { name: "Failure models" }).click();
  await panel.getByText(/^own-\w+\.png/).waitFor();
  assert.equal((await download(page)).bytes.readUInt32BE(16), 1440);
  await accessible(page);

  await panel.getByRole("button", { name: "Open in the editor" }).click();
  await page.locator(".cm-content", { hasText: "compare: No failure" }).waitFor();
  await page.locator(".figure-preview .picture").getByText("Amnesia").waitFor();
});

test("the poster of the network is saved with its styles, and without what only the page needs", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  for (const link of [RUN, "#v1/paxos?n=50&proposers=6&at=30"]) {
    const page = await open(`?tab=play${link}&fig-view=stage`);
    await openShare(page, "Data", "Diagram (SVG)");
    const text = (await download(page)).bytes.toString();
    assert.match(text, /^<svg [^>]*xmlns=/);
    assert.match(text, /fill="#/);
    assert.match(text, />p0</);
    assert.doesNotMatch(text, /class=|data-message|tabindex/);
    await openShare(page, "Picture", "PNG");
    await page.locator('.share-preview img[src^="data:image/png"]').waitFor();
    const png = await download(page);
    const width = Number(/ width="([\d.]+)"/.exec(text)[1]);
    assert.ok(Math.abs(png.bytes.readUInt32BE(16) - 2 * width) <= 2, "two of its pixels for one");
    await page.release();
  }
});

test("a PNG has the same bytes in Firefox too", NOT_IN_DRAFT, async (t) => {
  const { open } = await firefox(t);
  for (const [language, theme] of LOOKS) {
    const page = await open(`?lang=${language}&tab=play${NOTED}`);
    await page.waitForSelector('[data-process="0"]');
    await page.evaluate(() => {
      const make = URL.createObjectURL;
      URL.createObjectURL = (blob) => make.call(URL, (globalThis.saved = blob));
      HTMLAnchorElement.prototype.click = () => {};
    });
    await page.keyboard.press("s");
    await page.waitForSelector(".share");
    const press = (selector, nth) =>
      page.evaluate((selector, nth) => document.querySelectorAll(selector)[nth].click(), selector, nth);
    await press(".share .tab", 3);
    await page.waitForSelector(".digest");
    const labels = await page.$$eval(".share-panel .chip", (chips) => chips.map((chip) => chip.textContent));
    await press(".share-panel .chip", labels.findIndex((label) => ONLY_TO_STEP.test(label)));
    await press(".share-panel .chip", KINDS.findIndex(([, , format]) => format === "png"));
    await press(".share-panel > .chips:has(+ .quiet) .chip", THEMES.indexOf(theme));
    await page.waitForSelector('.share-preview img[src^="data:image/png"]');
    await press(".share-actions .primary", 0);
    const bytes = await page.evaluate(async () => [...new Uint8Array(await globalThis.saved.arrayBuffer())]);
    const expected = written(NOTED, "png", language, theme);
    assert.ok(Buffer.from(bytes).equals(expected), `${language}, ${theme}`);
  }
});

test("what draws in pixels comes once somebody asks for a PNG, and trouble is told in words", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  let comes = false;
  const asked = [];
  const page = await open(`?lang=en&tab=play${NOTED}`, {
    before: (page) =>
      page.context().route("**/raster*", (route) => {
        asked.push(route.request().url());
        return comes ? route.continue() : route.abort();
      }),
  });
  await (await openShare(page, "Data")).getByRole("button", { name: ONLY_TO_STEP }).click();
  await page.locator(".share-preview img").waitFor();
  assert.deepEqual(asked, []);
  await openShare(page, "Data", "Diagram (PNG)");
  await page.locator('.share [role="alert"]', { hasText: "check your connection" }).waitFor();
  assert.equal(await page.locator(".share-actions .primary").isDisabled(), true);
  assert.ok(asked.length > 0);
  page.faults = page.faults.filter((fault) => !/Failed to load resource/.test(fault));
  comes = true;
  await openShare(page, "Data", "Text");
  await page.locator(".share-preview pre").waitFor();
  await openShare(page, "Data", "Diagram (PNG)");
  await page.locator('.share-preview img[src^="data:image/png"]').waitFor();
  const remark = await page.locator('.share-panel > [role="status"]').textContent();
  assert.match(remark, /^1 character is missing from the image's font/);
  const { bytes } = await download(page);
  const [, width, height] = /width="([\d.]+)" height="([\d.]+)"/.exec(command("export", NOTED, "--format", "svg"));
  assert.equal(bytes.readUInt32BE(16), Math.floor(2 * width), "two of its pixels for one");
  assert.equal(bytes.readUInt32BE(20), Math.floor(2 * height));
});

test("a file comes back as the same run by the picker, by dropping and by pasting", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const text = command("export", RUN, "--format", "json");
  const file = join(folder, "run.bivalent.json");
  writeFileSync(file, text);
  const expected = JSON.parse(text);
  const arrived = async (page) => {
    await until(async () => (await link(page)) === unsealed(expected.link), "the imported run's link");
    await until(async () => (await page.evaluate(() => bivalent.view())).step === 30, "the imported run's step");
  };

  const picking = await open("");
  await useTool(picking, "Open a file");
  await picking.locator('input[type="file"]').setInputFiles(file);
  await arrived(picking);
  await picking.locator("dialog").waitFor({ state: "detached" });
  await picking.goBack();
  await until(async () => (await link(picking)) !== unsealed(expected.link), "the way back");

  const dropping = await open("");
  await dropping.locator('[data-process="0"]').waitFor();
  await until(() => dropping.evaluate(() => document.querySelector(".coming") === null), "all of the page");
  await dropping.evaluate((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], "run.json", { type: "application/json" }));
    const target = document.querySelector("main");
    for (const name of ["dragover", "drop"]) {
      target.dispatchEvent(new DragEvent(name, { dataTransfer: data, bubbles: true, cancelable: true }));
    }
  }, text);
  await arrived(dropping);

  const pasting = await open("");
  await pasting.locator('[data-process="0"]').waitFor();
  await until(() => pasting.evaluate(() => document.querySelector(".coming") === null), "all of the page");
  await pasting.evaluate((text) => {
    const data = new DataTransfer();
    data.setData("text/plain", text);
    document.body.dispatchEvent(new ClipboardEvent("paste", { clipboardData: data, bubbles: true, cancelable: true }));
  }, text);
  await arrived(pasting);
});

test("a file that is none is told in words, in both languages, and the run stays", async (t) => {
  const { open } = await chromium(t);
  const bad = join(folder, "bad.json");
  for (const [language, cases] of sample([
    ["en", [["{", /truncated or changed/], ["{}", /not a Bivalent run/], ['{"format":"bivalent-run","version":7}', /version 7/]]],
    ["zh-Hans", [["{", /截断或改动/], ["{}", /不是 Bivalent 的运行文件/], ['{"format":"bivalent-run","version":7}', /版本是 7/]]],
  ], 2)) {
    const page = await open(`?lang=${language}&tab=play${RUN}`);
    await page.locator('[data-process="0"]').waitFor();
    await useTool(page, language === "en" ? "Open a file" : "打开文件");
    const before = await digest(page);
    for (const [text, words] of cases) {
      writeFileSync(bad, text);
      await page.locator('input[type="file"]').setInputFiles(bad);
      await page.locator('dialog .warning', { hasText: words }).waitFor();
      assert.equal(await digest(page), before);
    }
    await page.release();
  }
});

test("a link is handed over to other programs where the browser can", async (t) => {
  const { open } = await chromium(t);
  const page = await open(`?tab=play${RUN}`, {
    before: (page) =>
      page.addInitScript(() => {
        navigator.share = async (data) => {
          globalThis.handed = data;
        };
      }),
  });
  const address = await sharedText(page);
  await page.getByRole("button", { name: "Share…" }).click();
  const handed = await until(() => page.evaluate(() => globalThis.handed), "what was handed over");
  assert.equal(handed.url, address);
});

test("of an overlay there is a picture as a file", async (t) => {
  const { open } = await chromium(t);
  const page = await open("#v1/pastry?nodes=64&seed=7&do=route.3.9f2c");
  await page.locator(".overlay-picture canvas").first().waitFor();
  const kinds = (await openShare(page, "Data")).getByRole("group", { name: "Kind of file" }).getByRole("button");
  assert.deepEqual(await kinds.allTextContents(), ["Diagram (SVG)", "Diagram (PNG)"]);
  const { name, bytes } = await download(page);
  assert.equal(name, "pastry.svg");
  assert.match(bytes.toString(), /^<svg [^]*Pastry/);
});

/** The page that plays, written by the command. */
function player(language = "en") {
  const file = join(folder, `run.${language}.html`);
  command("--lang", language, "export", RUN, "--format", "html", "--out", file);
  return pathToFileURL(file).href;
}

/** Steps, goes back, plays and scrubs by what the two browsers have in common. */
async function plays(evaluate, wait) {
  const where = () => evaluate(() => Number(/\d+/.exec(document.querySelector("#where").textContent)[0]));
  const press = (place) => evaluate((place) => document.querySelectorAll(".bar button")[place].click(), place);
  assert.equal(await where(), 0);
  await press(2);
  await press(2);
  assert.equal(await where(), 2);
  await press(0);
  assert.equal(await where(), 1);
  const tokens = () =>
    evaluate(() => [...document.querySelectorAll(".picture g[transform]")].map((g) => g.getAttribute("transform")).join());
  await press(1);
  const before = await tokens();
  await wait(async () => (await tokens()) !== before, "something moves");
  await wait(async () => (await where()) > 3, "the run goes on");
  await press(1);
  await evaluate(() => {
    const place = document.querySelector(".bar input");
    place.value = 6;
    place.dispatchEvent(new Event("input", { bubbles: true }));
  });
  assert.equal(await where(), 6);
  assert.equal(await evaluate(() => document.querySelector(".captions .shown").lastChild.textContent), "<b>here</b>;#");
  assert.match(await evaluate(() => document.querySelector("#happened").textContent), /p0/);
  assert.equal(await evaluate(() => document.querySelectorAll(".picture .status-crashed").length), 1);
  await evaluate(() => document.querySelector('#events li[data-step="30"]').click());
  assert.equal(await where(), 30);
}

test("the page that plays does so from a file, without a server and without a request", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const page = await open("");
  const requests = [];
  await page.goto("about:blank");
  page.context().on("request", (request) => requests.push(request.url()));
  for (const language of ["en", "zh-Hans"]) {
    for (const viewport of [{ width: 1440, height: 900 }, { width: 390, height: 844 }]) {
      await page.setViewportSize(viewport);
      await page.goto(player(language));
      await plays((...all) => page.evaluate(...all), until);
      await accessible(page);
      const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
      assert.ok(overflow <= 0, `${overflow} px too wide`);
    }
  }
  assert.ok(requests.every((url) => url.startsWith("file:")), requests.join("\n"));
  // What this test asks for is a file, which the watch over the page takes for another host.
  page.faults = page.faults.filter((fault) => !fault.includes("file:///"));
});

test("the page that plays does so in Firefox too", NOT_IN_DRAFT, async (t) => {
  const found = ["/usr/bin/firefox-esr", "/usr/bin/firefox"].find((path) => existsSync(path));
  const browser = await puppeteer.launch({ browser: "firefox", executablePath: process.env.FIREFOX || found, headless: true });
  t.after(() => browser.close());
  const page = await browser.newPage();
  const faults = [];
  page.on("pageerror", (error) => faults.push(error.message));
  await page.goto(player());
  await plays((...all) => page.evaluate(...all), until);
  assert.deepEqual(faults, []);
});
