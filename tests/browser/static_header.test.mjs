// The header of the cases, the post and the manual, which tools/site/header.mjs repeats from the app.

import assert from "node:assert/strict";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { chromium, ready, sample } from "./support/support.mjs";

/** Returns the text, icon, position and style of each visible control of the header, with its menu closed and open. */
async function controls(page) {
  const describe = async (header) => {
    await document.fonts.ready;
    header.querySelectorAll("[aria-current]").forEach((tab) => tab.removeAttribute("aria-current"));
    const visible = [...header.querySelectorAll(":is(a, button):not(.skip), svg, .popover")].filter((one) => one.checkVisibility());
    return visible.map((element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const { font, color, backgroundColor } = getComputedStyle(element);
      const text = element.matches("a, button") ? element.textContent.trim() : "";
      const icon = element.querySelector(":scope > path")?.getAttribute("d");
      return { text, icon, box: [x, y, width, height].map(Math.round), font, color, backgroundColor };
    });
  };

  const header = page.locator("header.top");
  const closed = await header.evaluate(describe);
  await header.locator(".top-more").press("Enter");
  await header.locator(".popover :focus").waitFor();
  return [closed, await header.evaluate(describe)];
}

for (const [width, theme, home, paths] of sample([
  [1440, "light", "", ["cases/", "post/", "manual/links.html"]],
  [390, "dark", "?lang=zh-Hans", ["cases/zh-Hans.html", "post/zh-Hans.html", "manual/zh-Hans/index.html"]],
], 2)) {
  test(`the cases, the post and the manual have the header of the home page (${width} px)`, async (t) => {
    const { open, url } = await chromium(t);
    const page = await open(home, { viewport: { width, height: 800 }, theme, reducedMotion: "reduce" });
    await ready(page);
    const expected = await controls(page);
    assert.ok(expected[1].length > expected[0].length);

    for (const path of paths) {
      await page.goto(url + path);
      assert.deepEqual(await controls(page), expected, path);
    }
  });
}

test("a static header works by keyboard, and passes its theme and language to the app", async (t) => {
  const { open, url } = await chromium(t, { base: "/b/", server: { dropsHtml: true } });
  const page = await open("cases/zh-Hans.html", { language: "zh-CN", reducedMotion: "reduce" });
  await page.getByRole("link", { name: "EN", exact: true }).press("Enter");
  await page.waitForURL(`${url}cases/`);
  assert.equal(await page.locator(".top-tabs [aria-current]").innerText(), "Cases");

  const [more, menu] = [page.getByRole("button", { name: "More" }), page.getByRole("dialog", { name: "More" })];
  await more.press("Enter");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Enter");
  await menu.getByRole("button", { name: "Theme: dark" }).waitFor();
  await accessible(page);
  await page.keyboard.press("Escape");
  await menu.waitFor({ state: "hidden" });

  // Escape has returned the focus to the button.
  await page.keyboard.press("Enter");
  await menu.getByRole("link", { name: "Open a file" }).press("Tab");
  await menu.waitFor({ state: "hidden" });

  await page.getByRole("link", { name: "Algorithms", exact: true }).press("Enter");
  await page.locator('html[lang="en"][data-theme="dark"]').getByRole("searchbox").waitFor();
});
