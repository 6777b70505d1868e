// Ways to the lists of lessons, exercises and scenarios.

/** Opens a list that the switcher links to, such as "All lessons". */
export async function openList(page, name) {
  await page.locator(".top-tools").waitFor();
  await page.keyboard.press("/");
  await page.locator(".switcher-more").getByRole("button", { name }).click();
}

/** Shows the Scenarios tab, and opens the first scenario that matches `text`. */
export async function openScenario(page, text) {
  await page.getByRole("tab", { name: "Scenarios" }).click();
  await page.getByRole("searchbox", { name: "Filter the scenarios" }).fill(text);
  await page.locator(".scenario-list .scenario", { hasText: text }).first().click();
}

/** Searches for `text`, and opens the first result that contains it. */
export async function openResult(page, text) {
  await page.getByRole("button", { name: "Search", exact: true }).click();
  await page.locator(".switcher input").fill(text);
  await page.locator(".results .scenario", { hasText: text }).first().click();
  await page.locator("dialog").waitFor({ state: "detached" });
}
