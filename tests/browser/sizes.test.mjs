// Limits the download until a run can be used, for every built-in protocol. `node tools/loading.mjs` prints
// sizes and times, and compares two builds.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { launch } from "../../tools/chromium.mjs";
import { KINDS, load } from "../../tools/loading.mjs";
import { SMALL_ENGINES } from "../../www/engines.js";
import { SHARE_PROCESS, borrow } from "./profiles.mjs";
import { dist } from "./support.mjs";

/** The limits in bytes, with Brotli. New features must fit within them. */
const LIMITS = { paxosEmbed: 720_000, embed: 850_000, home: 1_000_000, page: 1_150_000 };

function limitOf(link) {
  if (link.startsWith("embed")) return link.includes("#v1/paxos") ? LIMITS.paxosEmbed : LIMITS.embed;
  return link === "" ? LIMITS.home : LIMITS.page;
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
  const small = SMALL_ENGINES.overlays.flatMap((name) => [`#v1/${name}?n=8`, `embed.html?embed=1#v1/${name}?n=8`]);
  for (const link of new Set([...Object.values(KINDS), ...links, ...small])) {
    await t.test(link || "home page", async (t) => {
      const { bytes, sent } = await load(browser, dist, link, { profileFor: borrow });
      const table = [...sent].map(([name, size]) => `${String(size).padStart(8)}  ${name}`);
      t.diagnostic(`${bytes} bytes`);
      assert.ok(bytes <= limitOf(link), `${bytes} bytes of at most ${limitOf(link)}\n${table.join("\n")}`);
    });
  }
});
