// Ways to the header's tabs, and to the lists of lessons, exercises and scenarios.

/** Returns a tab of the header. */
export const headerTab = (page, name) => page.locator("#app > .top .top-tab", { hasText: new RegExp(`^${name}$`) });

/** Clicks a tab of the header. A phone has the tabs in a menu. */
export async function chooseTab(page, name) {
  await page.locator(".top-more").waitFor();
  if (!(await page.locator(".top-tabs").isVisible())) await page.locator(".top-more").click();
  await headerTab(page, name).click();
}

/** Opens a list that the switcher links to, such as "Lessons". */
export async function openList(page, name) {
  await page.locator(".top-tools").waitFor();
  await page.keyboard.press("/");
  await page.locator(".switcher-more").getByRole("button", { name }).click();
}

/** Opens the first scenario of the algorithm's list that matches `text`. */
export async function openScenario(page, text) {
  await page.locator(".scenarios-button").click();
  await page.getByRole("searchbox", { name: "Filter the scenarios" }).fill(text);
  await page.locator(".scenario-list .scenario", { hasText: text }).first().click();
}

/** Searches for `text`, and opens the first result that contains it. */
export async function openResult(page, text) {
  await page.locator("button.top-place").click();
  await page.locator(".switcher input").fill(text);
  await page.locator(".results .scenario", { hasText: text }).first().click();
  await page.locator("dialog").waitFor({ state: "detached" });
}
