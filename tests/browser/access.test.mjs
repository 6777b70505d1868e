// Every screen can be read by everybody: axe finds no fault, every target is large enough, and nothing has to be scrolled sideways.

import assert from "node:assert/strict";
import { test } from "node:test";
import { SCREENS, reach } from "../../tools/pictures/screens.mjs";
import { accessible } from "./support/axe.mjs";
import { opened, phone } from "./support/story.mjs";
import { chromium, sample } from "./support/support.mjs";
import { largeEnough } from "./support/targets.mjs";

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

// A laptop at 200%, a monitor at 400%, and a phone on its side.
for (const [width, height] of sample([[720, 450], [320, 256], [844, 340]], 3)) {
  test(`at ${width} × ${height}, no control is covered and no sentence is squeezed`, async (t) => {
    const { open } = await chromium(t);
    const page = await opened(open, "#v1/raft?name=opening&at=15", { simple: true, reducedMotion: "reduce", viewport: { width, height } });
    await page.locator(".rule-chip").waitFor();
    for (const control of await page.locator(":is(.top, .screen-head, .card-head, .sentence) :is(a, button):visible").all()) {
      await control.click({ trial: true });
    }
    assert.ok((await page.locator(".sentence > p").boundingBox()).width >= 150);
    const scrollsSideways = (all) => all.some((it) => it.scrollWidth > it.clientWidth + 1);
    assert.equal(await page.locator("html, main").evaluateAll(scrollsSideways), false);

    await page.locator(".brand").click();
    await page.locator(".puzzle .process").first().waitFor();
    assert.equal(await page.locator("html, main").evaluateAll(scrollsSideways), false);
    assert.equal(await page.locator(".puzzle [data-link] [role=button]").count(), 0, "a puzzle's links take no action");
    // The smallest window has one column, and scrolls.
    if (width === 320) return;
    const puzzle = await page.locator(".puzzle").boundingBox();
    assert.ok(puzzle.y + puzzle.height <= height, "the puzzle and its instruction are in sight");
  });
}
