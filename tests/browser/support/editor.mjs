// The steps that the tests of the editor share.

import { readFileSync } from "node:fs";

export const FIRST_EXAMPLE = readFileSync(new URL("../../../src/page/session/first-example.py", import.meta.url), "utf8");

export const editorText = (page) => page.locator(".program-text textarea").evaluate((field) => field.value);

/** Waits until the status line is about the present text, and says this. */
export const says = (page, hasText) => page.locator(".editor-status:not(.stale)", { hasText }).waitFor();

/** Replaces the editor's text by typing. */
export async function type(page, text) {
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.insertText(text);
}

export async function append(page, text) {
  await page.locator(".cm-content").click();
  await page.keyboard.press("ControlOrMeta+End");
  await page.keyboard.insertText(text);
}

/** Pastes a text into an element. */
export function paste(target, text) {
  return target.evaluate((element, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    element.dispatchEvent(new ClipboardEvent("paste", { clipboardData, bubbles: true, cancelable: true }));
  }, text);
}
