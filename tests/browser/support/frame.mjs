// Ways to the views, tools and properties of the frame, on a desktop and on a phone.

/** The views that are listed under "More views". */
const FOLDED = ["Processes", "Next", "Messages", "进程", "待处理", "消息"];

/** Opens the tab of a pane, such as "Inspector". A phone shows the tabs on demand. */
export async function showView(page, name) {
  await page.locator(".place").first().waitFor();
  const toggle = page.locator('.views-toggle[aria-expanded="false"]');
  if (await toggle.isVisible()) await toggle.click();
  const tab = page.locator(".place").getByRole("tab", { name, exact: true });
  if (!FOLDED.includes(name) || (await tab.count())) return tab.click();
  await page.locator(".more-views").click();
  await page.locator(".popover").getByRole("button", { name, exact: true }).click();
}

/** Clicks a tool of the header, such as "Settings". Most of them are in its menu. */
export async function useTool(page, name) {
  const tools = page.locator(".top-tools");
  await tools.waitFor();
  const tool = tools.getByRole("button", { name, exact: true });
  if (!(await tool.isVisible())) await tools.locator(".top-more").click();
  await tool.click();
}

/** Opens "More" in the menu of a process or message. */
export const openMore = (page) => page.locator(".menu > details > summary").last().click();

/** Opens the list of all properties, and the reason of one. */
export async function explain(page, name) {
  await page.locator(".verdict-counts").click();
  await page.locator(".lane-head", { hasText: name }).first().click();
}
