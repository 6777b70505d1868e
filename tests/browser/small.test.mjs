// Small screens: a lesson can be read there, and what is pressed is in sight.

import assert from "node:assert/strict";
import { test } from "node:test";
import { chromium, until } from "./support.mjs";

/** The least part of the screen's height that a text has. */
const LEAST = 0.4;

const SIZES = [{ width: 390, height: 844 }, { width: 360, height: 640 }, { width: 844, height: 390 }];

for (const viewport of SIZES) {
  const { width, height } = viewport;
  test(`a lesson's text has two fifths of a screen of ${width} x ${height}, and the run is beside it`, async (t) => {
    const { open } = await chromium(t);
    for (const [lesson, picture, language = "zh-CN"] of [
      ["adversary&beat=4", ".stage-room"],
      ["adversary&beat=16", "main:has(.slow-one) .stage-room", "en"],
      ["clocks&beat=4", ".stage-room"],
      ["liars&beat=2", ".stage-room"],
      ["registers&beat=4", ".lab-room"],
      ["keys&beat=6", "canvas.over"],
    ]) {
      const options = { viewport, touch: true, reducedMotion: "reduce", language };
      const page = await open(`?lesson=${lesson}`, options);
      await page.locator(".lesson-beat h2").waitFor();
      await page.locator(picture).first().waitFor();
      const box = async (selector) => {
        const found = await page.locator(selector).first().boundingBox();
        return { ...found, right: found.x + found.width, bottom: found.y + found.height };
      };
      const text = await box(".lesson-beat");
      assert.ok(text.height >= LEAST * height, `${lesson}: ${text.height} px for the text`);
      for (const selector of [".lesson-beat h2", ".lesson-next", ".lesson-more"]) {
        const { x, y, right, bottom } = await box(selector);
        assert.ok(x >= 0 && y >= 0 && right <= width && bottom <= height, `${lesson}: ${selector} is in sight`);
      }
      const { y, bottom } = await box(picture);
      assert.ok(Math.min(bottom, height) - Math.max(y, 0) >= 90, `${lesson}: the picture is in sight`);
      if (await page.locator(".scrubber").count()) {
        const [next, timeline] = [await box(".lesson-next"), await box(".timeline")];
        assert.ok(next.bottom <= timeline.y, `${lesson}: nothing covers the way on`);
        const { x, right } = await box(".scrubber");
        assert.ok(x >= 0 && right <= width && right - x >= 60, `${lesson}: the timeline is in sight`);
      }
      await page.context().close();
    }
  });
}

test("what is still to be done stays in sight, and what is seldom pressed shows on demand", async (t) => {
  const { open } = await chromium(t);
  const page = await open("?lesson=adversary&beat=4", {
    viewport: SIZES[0], touch: true, reducedMotion: "reduce",
  });
  const state = page.locator(".task-state");
  await until(async () => /0 of 3/.test(await state.innerText()), "the rounds that are to pass");
  const { y, height } = await state.boundingBox();
  const foot = await page.locator(".lesson-foot").boundingBox();
  assert.ok(y + height <= foot.y + 1, "above the way on");

  const tabs = page.locator("nav.tabs");
  assert.equal(await tabs.isVisible(), false);
  await page.getByRole("button", { name: "More" }).tap();
  await tabs.waitFor();
  await page.getByRole("button", { name: "Gallery" }).waitFor();
  await page.getByRole("button", { name: "More" }).tap();
  await tabs.waitFor({ state: "hidden" });
});
