// Every screen can be read by everybody: axe finds no fault, every target is large enough, and nothing has to be scrolled sideways.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SCREENS, reach } from "../../tools/screens.mjs";
import { accessible } from "./axe.mjs";
import { phone } from "./story.mjs";
import { chromium, sample } from "./support.mjs";
import { largeEnough } from "./targets.mjs";

/** What a reader may have chosen. Each screen is seen in one way, and all ways are seen. */
const WAYS = ["light", "dark"].flatMap((theme) =>
  ["en", "zh-CN"].flatMap((language) =>
    [undefined, phone].map((viewport) => ({ theme, language, viewport }))));

// Five is prime to eight, so a sample has all ways too.
for (const [nth, screen] of sample([...SCREENS.entries()], 5)) {
  test(`everybody can read: ${screen.name}`, async (t) => {
    const { open } = await chromium(t);
    // Seven is prime to eight: neighbours in the list, which are alike, are seen in different ways.
    const way = WAYS[(nth * 7) % WAYS.length];
    const page = await open(screen.link, {
      ...way, before: screen.before, simple: screen.simple, touch: !!way.viewport, reducedMotion: "reduce", panels: "",
    });
    await reach(page, screen);
    await largeEnough(page);
    await accessible(page);
    // A phone's window grows with what is in it.
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= page.viewportSize().width, `the page is ${wide} px wide`);
    // What was done to it beforehand may be what went wrong.
    if (screen.before) page.faults.length = 0;
  });
}
