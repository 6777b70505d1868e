// Limits the download until a run can be used, for every built-in protocol. `node tools/bench/loading.mjs` prints
// sizes and times, and compares two builds.
//
// The limits are an alarm. If a feature needs more, raise the limit instead of adding a variant of
// a program.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { launch } from "../../tools/test/chromium.mjs";
import { KINDS, load, packed } from "../../tools/bench/loading.mjs";
import { SHARE_PROCESS, borrow } from "./support/profiles.mjs";
import { dist, engineTable, until } from "./support/support.mjs";

/**
 * The limits in bytes, with Brotli. Each is 1% above its measured size, because another machine's build embeds other paths,
 * and a release must pass there. Programs and the search behind FLP need the full engine, so their tiles have a limit of their own.
 */
const LIMITS = { embed: 1_627_000, page: 2_134_000, tile: 722_000, fullEngineTile: 3_206_000, total: 6_229_000 };

const sentSize = async (name) => (await packed(join(dist, name))).body.length;

function assertWithin(t, { bytes, sent }, limit) {
  const table = [...sent].map(([name, size]) => `${String(size).padStart(8)}  ${name}`);
  t.diagnostic(`${bytes} bytes`);
  assert.ok(bytes <= limit, `${bytes} bytes of at most ${limit}\n${table.join("\n")}`);
}

/** The golden files name every protocol and overlay. Users' own programs need the full engine. */
const names = new Set(
  ["determinism", "overlays"]
    .flatMap((file) => readFileSync(new URL(`../${file}.golden`, import.meta.url), "utf8").match(/(?<=^#v1\/)[\w-]+/gm))
    .filter((name) => name !== "own"),
);

test("no link downloads more than its limit", async (t) => {
  const browser = await launch(SHARE_PROCESS);
  t.after(() => browser.close());
  const links = [...names].flatMap((name) => [`#v1/${name}`, `embed.html?embed=1#v1/${name}`]);
  const small = engineTable().overlays.flatMap((name) => [`#v1/${name}?n=8`, `embed.html?embed=1#v1/${name}?n=8`]);
  for (const link of new Set([...Object.values(KINDS), ...links, ...small])) {
    await t.test(link || "home page", async (t) => {
      const limit = link.startsWith("embed") ? LIMITS.embed : LIMITS.page;
      assertWithin(t, await load(browser, dist, link, { profileFor: borrow }), limit);
    });
  }
});

test("the files that record and play fenced blocks stay within the limit of the full engine", async (t) => {
  const names = readdirSync(dist).filter((name) => /^(embed\.js|(recorder|player|engine)(-\w+)?\.(html|js|wasm))$/.test(name));
  const sent = new Map(await Promise.all(names.map(async (name) => [name, await sentSize(name)])));
  assertWithin(t, { bytes: [...sent.values()].reduce((sum, size) => sum + size), sent }, LIMITS.fullEngineTile);
});

/** The elements that show that a tile has opened, where its link does not. */
const READY = { own: ".figure-preview .picture", failures: ".stage", history: ".lab-room", flp: ".stage" };

test("no tile of the home page downloads more than its limit", async (t) => {
  const browser = await launch(SHARE_PROCESS);
  t.after(() => browser.close());
  const tiles = readFileSync(join(dist, "index.html"), "utf8").match(/(?<=data-algorithm=")[\w-]+/g);
  for (const name of tiles) {
    await t.test(name, async (t) => {
      const next = async (page) => {
        await page.locator(`.tiles [data-algorithm="${name}"]`).click();
        await page.locator(".home").waitFor({ state: "detached" });
        await until(async () => name in READY || (await page.evaluate(() => bivalent.link())).includes(`#v1/${name}`), name);
        await page.locator(READY[name] ?? ".stage, .diagram-room").first().waitFor();
        await page.locator(".engine-loading").waitFor({ state: "detached" });
      };
      const found = await load(browser, dist, "", { profileFor: borrow, next });
      assertWithin(t, found, ["failures", "flp", "own"].includes(name) ? LIMITS.fullEngineTile : LIMITS.tile);
      const engines = [...found.sent.keys()].flatMap((file) => /^\/engine-(?:([a-z]+)-)?\w+\.wasm$/.exec(file)?.slice(1) ?? []);
      const { "": home, [name]: engine } = engineTable().engines;
      // The full engine has no name, and the table does not list what only it can run.
      assert.deepEqual(engines, engine === home ? [] : [engine]);
    });
  }
});

test("a first visit with its offline copy stays within its limit", async (t) => {
  const browser = await launch(SHARE_PROCESS);
  t.after(() => browser.close());
  const { sent } = await load(browser, dist, "", { profileFor: borrow });
  const stored = readFileSync(join(dist, "sw.js"), "utf8").match(/[^"]+(?=",\s*"sha256-)/g).filter((name) => name !== "./");
  assert.ok(stored.some((name) => /^engine-\w+\.wasm$/.test(name)), "the full engine is stored");
  for (const name of [...stored, "sw.js"]) sent.set(`/${name}`, await sentSize(name));
  assertWithin(t, { bytes: [...sent.values()].reduce((sum, size) => sum + size), sent }, LIMITS.total);
});
