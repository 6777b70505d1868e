// Sequence diagrams and logs in the workbench: paste, drop and the way to the editor.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { accessible } from "./support/axe.mjs";
import { editorText, paste, says } from "./support/editor.mjs";
import { opened, runView } from "./support/story.mjs";
import { chromium, until } from "./support/support.mjs";

const DESIGN = readFileSync(new URL("../samples/diagram-design.md", import.meta.url), "utf8");

async function workbench(t) {
  const { open } = await chromium(t);
  return opened(open, "#v1/paxos?n=3", { reducedMotion: "reduce" });
}

test("a pasted document offers each of its diagrams, and the chosen one can be edited", async (t) => {
  const page = await workbench(t);
  await paste(page.locator("body"), DESIGN);
  await page.getByLabel("Diagram or execution").selectOption("2");
  await until(async () => (await runView(page)).trace.participants === 2, "the second diagram");
  await accessible(page);
  await page.getByRole("button", { name: "Edit", exact: true }).click();
  await says(page, "Mermaid diagram.");
  assert.match(await editorText(page), /^sequenceDiagram[^]*Shop->>Bank/);
});

test("dropped logs of several hosts open as one trace at its beginning, which fills a phone's width", async (t) => {
  const page = await workbench(t);
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(['b {"a":1, "b":1}\npong'], "b.log"));
    dataTransfer.items.add(new File(['a {"a":1}\nping'], "a.log"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  });
  await page.locator(".trace-caption", { hasText: "Vector clocks reveal only" }).waitFor();
  const { step, trace } = await runView(page);
  assert.deepEqual({ step, trace }, { step: 0, trace: { participants: 2, messages: 1, events: 2 } });

  await page.setViewportSize({ width: 390, height: 664 });
  await until(async () => Math.abs((await page.locator(".diagram-room").boundingBox())?.width - 365) < 25, "the diagram to fill the width");
});
