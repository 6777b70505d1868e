// What hosts, browsers and other programs make of the published folder.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, globSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { types } from "../../tools/serve.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { chromium, dist, ready, unsealed, until } from "./support/support.mjs";
import { load, scrollTo, weblog } from "./support/weblog.mjs";

test("the page starts whatever type a host gives to its programs", async (t) => {
  for (const type of ["application/wasm; charset=utf-8", "application/octet-stream"]) {
    const { open } = await chromium(t, { server: { known: { ...types, ".wasm": type } } });
    await (await open()).locator('[data-process="0"]').waitFor();
  }
});

test("on a host that drops .html, the app, a preview and a case open", async (t) => {
  const { open, url } = await chromium(t, { base: "/b/", server: { dropsHtml: true } });
  const page = await open("index.html#v1/paxos?n=3", { reducedMotion: "reduce" });
  await ready(page);

  await page.goto(`${url}previews/paxos.en.html#v1/paxos?n=4`);
  await page.locator('[data-process="3"]').waitFor();
  assert.ok(unsealed(page.url()).startsWith(`${url}#v1/paxos?n=4`), page.url());

  await page.goto(`${url}cases/cache.html`);
  await page.frameLocator("bivalent-run .plays .player").getByRole("button", { name: "Try it yourself" }).click();
  await page.frameLocator("bivalent-run .there .engine").locator("main.embed").waitFor();
});

test("on a host that drops .html, an embed loads once, and its links lead to the app", async (t) => {
  const { home, open, asked } = await weblog(t, { body: "<main></main>", dropsHtml: true });
  const page = await open();
  await load(page, home);
  const sources = ["#v1/paxos?n=3", "embed#v1/paxos?n=3", "previews/paxos.en#v1/paxos?n=3", "cases/cache#v1/paxos?n=3"];
  for (const [number, source] of sources.entries()) {
    await page.locator("body > main").evaluate((main, src) => main.insertAdjacentHTML("beforeend", `<bivalent-run src="${src}"></bivalent-run>`), home.url + source);
    await scrollTo(page, number);
  }
  assert.equal(asked.filter((path) => path === "embed").length, sources.length);

  // An embed that is opened without the element has no query.
  for (const address of ["embed.html", "?embed=1"]) {
    await page.goto(`${home.url}${address}#v1/paxos?n=3`);
    await page.locator("main.embed").waitFor();
    const link = await until(() => page.locator("a.in-full").first().getAttribute("href"), "the link to the app");
    assert.equal(new URL(link).pathname, "/");
  }
});

test("a first service worker is no update, even if it claims the page before its events arrive", async () => {
  const source = readFileSync(new URL("../../www/update.js", import.meta.url), "utf8").replaceAll("export ", "");
  for (const isFirst of [true, false]) {
    const coming = Object.assign(new EventTarget(), { state: "installed" });
    const registration = Object.assign(new EventTarget(), { installing: coming });
    const serviceWorker = { controller: isFirst ? coming : {}, register: async () => registration };
    const page = { navigator: { serviceWorker }, window: 0, top: 0, Event, dispatchEvent() {} };
    const { keepForLater, isUpdateWaiting } = runInNewContext(`${source}; ({ keepForLater, isUpdateWaiting })`, page);
    await keepForLater();
    coming.dispatchEvent(new Event("statechange"));
    assert.equal(isUpdateWaiting(), !isFirst);
  }
});

test("every copy of the page is an app of its own", async (t) => {
  for (const base of ["/bivalent/", "/another/copy/"]) {
    const { open, url } = await chromium(t, { base, fresh: true });
    const page = await open();
    const browser = await page.context().newCDPSession(page);
    // Page.getAppId reports the same ID, but the headless shell lacks it.
    assert.equal((await browser.send("Page.getAppManifest")).manifest.id, url);
  }
});

test("one command writes compressed copies of the large files, and the build writes none", () => {
  assert.deepEqual(globSync("**/*.{br,gz}", { cwd: dist }), []);

  const folder = scratchFolder();
  for (const name of ["index.html", "manifest.webmanifest"]) cpSync(join(dist, name), join(folder, name));
  execFileSync(process.execPath, ["tools/compressed.mjs", folder]);

  const read = (name) => readFileSync(join(folder, name));
  assert.deepEqual(readdirSync(folder).sort(), ["index.html", "index.html.br", "index.html.gz", "manifest.webmanifest"]);
  assert.ok(brotliDecompressSync(read("index.html.br")).equals(read("index.html")));
  assert.ok(gunzipSync(read("index.html.gz")).equals(read("index.html")));
});

test("the folder has the licences of all that is compiled into it", () => {
  const text = readFileSync(join(dist, "licenses.txt"), "utf8");
  for (const part of ["Bivalent", "yew", "mdBook", "tiny-skia", "Redistributions in binary form", "SIL OPEN FONT LICENSE", "Apache License"]) {
    assert.ok(text.includes(part), part);
  }
});

test("who gets a link to the page sees a picture of it", () => {
  const page = readFileSync(join(dist, "index.html"), "utf8");
  const meta = (property) => new RegExp(`property="og:${property}" content="([^"]+)"`).exec(page)?.[1];
  assert.ok(meta("title") && meta("description"));
  assert.ok(statSync(join(dist, meta("image").replace(/^.*previews/, "previews"))).size > 1000);
});
