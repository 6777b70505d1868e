// How much is downloaded until a run can be used, for every kind of link. `node tools/loading.mjs` prints the
// same with the time that it takes, and compares two builds.

import assert from "node:assert/strict";
import { test } from "node:test";
import { launch } from "../../tools/chromium.mjs";
import { KINDS, load } from "../../tools/loading.mjs";
import { dist } from "./support.mjs";

/**
 * The most bytes, compressed: what it was on 26 December 2026 and a hundredth more. A feature that is worth its
 * size may raise them: write the new numbers here, and those in README.md and embed/README.md.
 */
const MOST = { page: 1_912_000, embed: 1_654_000 };

test("no kind of link downloads more than is planned", async (t) => {
  const browser = await launch();
  t.after(() => browser.close());
  for (const [kind, link] of Object.entries(KINDS)) {
    const { bytes, sent } = await load(browser, dist, link);
    const most = link.startsWith("embed") ? MOST.embed : MOST.page;
    const table = [...sent].map(([name, size]) => `${String(size).padStart(8)}  ${name}`);
    t.diagnostic(`${kind}: ${bytes} bytes`);
    assert.ok(bytes <= most, `${kind}: ${bytes} bytes of at most ${most}\n${table.join("\n")}`);
  }
});
