// What hosts, browsers and other programs make of the published folder.

import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { types } from "../../tools/serve.mjs";
import { NOT_IN_DRAFT, chromium, dist } from "./support.mjs";

test("the page starts whatever type a host gives to its programs", async (t) => {
  for (const type of ["application/wasm; charset=utf-8", "application/octet-stream"]) {
    const { open } = await chromium(t, { server: { known: { ...types, ".wasm": type } } });
    await (await open()).locator('[data-process="0"]').waitFor();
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

test("what lies compressed beside a file is that file, and no large one lacks it", NOT_IN_DRAFT, () => {
  const files = readdirSync(dist, { recursive: true }).filter((name) => /\.(css|html|js|json|svg|wasm)$/.test(name));
  for (const name of files) {
    const bytes = readFileSync(join(dist, name));
    for (const [end, open] of [[".br", brotliDecompressSync], [".gz", gunzipSync]]) {
      const packed = join(dist, name + end);
      if (existsSync(packed)) assert.ok(open(readFileSync(packed)).equals(bytes), name + end);
      else assert.ok(bytes.length < 8000, `${name} has no ${end}`);
    }
  }
  assert.ok(files.length > 20);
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
