// The site as it is published. `make test-site` runs this file before each deployment.

import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { chromium, dist, ready } from "./support/support.mjs";
import { testEachTile } from "./support/tiles.mjs";

const OPTIONS = { simple: true, reducedMotion: "reduce" };

test("the site works below a path, as on GitHub Pages", async (t) => {
  const { open } = await chromium(t, { base: "/bivalent/", fresh: true });
  let page;
  // A tab that has loaded the full engine keeps it, which would hide a broken small engine.
  await testEachTile(t, async () => {
    await page?.release();
    page = await open("", OPTIONS);
    await ready(page);
    return page;
  });
});

test("bivalent.html works from a disk", async (t) => {
  const { open } = await chromium(t);
  const page = await open(pathToFileURL(join(dist, "bivalent.html")).href, OPTIONS);
  await ready(page);
  await testEachTile(t, () => page);
});
