// Helpers for the dialog Share. Except for the names of files and places, they work in both languages.

import { readFileSync } from "node:fs";
import { until } from "./support.mjs";

const TABS = ["Link", "Embed", "Picture", "Data"];

/** Opens Share at a tab, and chooses a place or a kind of file by its name. Returns the dialog. */
export async function openShare(page, tab = "Link", kind = undefined) {
  const dialog = page.locator("dialog:has(.share)");
  if (!(await dialog.isVisible())) await page.locator("#app .top-share").click();
  await dialog.getByRole("tab").nth(TABS.indexOf(tab)).click();
  if (kind) await dialog.getByRole("button", { name: kind, exact: true }).click();
  return dialog;
}

export async function closeShare(page) {
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
}

/** Returns the text that a tab offers to copy, once it has one. */
export async function sharedText(page, tab = "Link", place = undefined) {
  const dialog = await openShare(page, tab, place);
  return until(() => dialog.locator(".link-field").inputValue(), "the text to copy");
}

/** Downloads the file that the open tab offers. */
export async function download(page) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.locator(".share-actions .primary").click()]);
  return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
}

/** Returns the digest of the open run, and closes the dialog again. */
export async function sharedDigest(page) {
  const digest = await (await openShare(page, "Data")).locator(".digest").innerText();
  await closeShare(page);
  return digest;
}

export async function openQuestionForm(page) {
  await (await openShare(page)).locator(".share-annotate").click();
}

/** Opens the run as a figure in the editor. */
export async function editFigure(page) {
  await openQuestionForm(page);
  await page.locator(".share-annotation > .what-if").click();
}
