// The same scenario gives the same run in Chromium and in Firefox as natively, to the bit: each engine that
// visitors get is compared with the files that tests/simulator/determinism.rs writes.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { NOT_IN_DRAFT, chromium, engineTable, firefox, isDraft, until } from "./support/support.mjs";

const golden = (name) =>
  readFileSync(new URL(`../${name}.golden`, import.meta.url), "utf8").trimEnd().split("\n");
const linksOf = (lines) => lines.map((line) => line.split(" ")[0]);

/** The page still renders every view, but the browser need not lay out and paint thousands of them. */
const skipPainting = (page) => page.evaluate(() => void (document.body.style.contentVisibility = "hidden"));

for (const [name, browser] of Object.entries({ Chromium: chromium, Firefox: firefox })) {
  test(`the same links give the same runs, overlays and pictures (${name})`, NOT_IN_DRAFT, async (t) => {
    const { open } = await browser(t);
    const page = await open("");
    await until(() => page.evaluate(() => globalThis.bivalent?.view().catch(() => null)), "the first run");
    // Only the full engine lists the gallery.
    await page.evaluate(() => bivalent.command("list"));
    await skipPainting(page);
    for (const [file, compute] of Object.entries({ determinism: runs, overlays, pictures })) {
      const expected = golden(file);
      const found = await page.evaluate(`(${compute})(${JSON.stringify(linksOf(expected))}, ${sum})`);
      assert.deepEqual(found, expected, `tests/${file}.golden`);
    }
  });
}

/** Opens a link, and returns the page with the list of the engines that it requests. */
async function openWatched(open, link) {
  const programs = [];
  const before = (page) => page.on("request", (it) => programs.push(...(it.url().match(/engine-.*\.wasm/) ?? [])));
  const page = await open(link, { before });
  await until(() => page.evaluate(() => globalThis.bivalent?.command("look").catch(() => null)), "the first run");
  await skipPainting(page);
  return { page, engines: () => programs.map((name) => name.split("-")[1]) };
}

const table = engineTable();
const namesOf = { overlays: table.overlays };
for (const [name, engine] of Object.entries(table.engines)) if (name) (namesOf[engine] ??= []).push(name);

for (const [engine, names] of Object.entries(namesOf)) {
  if (engine === "histories" || (isDraft && engine !== "paxos")) continue;
  test(`the small engine "${engine}" gives the same runs`, async (t) => {
    const { open } = await chromium(t);
    const isSmallOverlay = engine !== "overlays" && table.overlays.includes(names.at(-1));
    const { page, engines } = await openWatched(open, `#v1/${names.at(-1)}${isSmallOverlay ? "?n=4" : ""}`);
    const [file, compute] = engine === "overlays" ? ["overlays", overlays] : ["determinism", runs];
    const expected = golden(file).filter((line) => names.includes(/^#v1\/([\w-]+)/.exec(line)?.[1]));
    assert.notEqual(expected.length, 0);
    const found = await page.evaluate(`(${compute})(${JSON.stringify(linksOf(expected))}, ${sum})`);
    assert.deepEqual(found, expected, `tests/${file}.golden`);
    assert.deepEqual(engines(), [engine], "no other engine was loaded");
  });
}

test("the small engine of histories gives the same views as the full one", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const full = await openWatched(open, "#v1/history");
  // Only the full engine lists the gallery.
  const links = await full.page.evaluate(async () => (await bivalent.command("list")).gallery.histories.scenarios.map(({ link }) => link));
  const expected = await full.page.evaluate(histories, links);
  assert.ok(expected.length > 0 && expected.every(Boolean));

  const small = await openWatched(open, "#v1/history");
  assert.deepEqual(await small.page.evaluate(histories, links), expected);
  assert.deepEqual(small.engines(), ["histories"], "no other engine was loaded");
});

// What follows runs in the page, and uses nothing from outside itself but its arguments.

/** A text by its first 128 bits of SHA-256. */
async function sum(text) {
  const bytes = new Uint8Array(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(text)));
  return [...bytes.slice(0, 16)].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

async function runs(links) {
  const lines = [];
  for (const link of links) {
    await bivalent.command({ open: { link } });
    const { view } = await bivalent.command({ seek: { step: 500 } });
    lines.push(`${link} ${view.step} ${view.digest}`);
  }
  return lines;
}

async function overlays(links, sum) {
  const lines = [];
  for (const link of links) {
    let { view } = (await bivalent.command({ open: { link } })).overlay;
    while (view.work) ({ view } = (await bivalent.command({ overlay: { advance: { budget: 10_000 } } })).overlay);
    const nodes = [];
    for (const node of [0, 1, 50]) nodes.push((await bivalent.command({ overlay: { look: { node } } })).overlay);
    // How much memory it takes is the machine's affair.
    const seen = JSON.stringify([{ ...view, bytes: 0 }, nodes]);
    lines.push(`${link} ${[...seen].length} ${await sum(seen)}`);
  }
  return lines;
}

async function histories(links) {
  const views = [];
  for (const link of links) views.push((await bivalent.command({ open: { link } })).lab);
  return views;
}

async function pictures(_, sum) {
  // The links of programs have their comments in the language that is spoken.
  const { gallery } = await bivalent.command("list");
  await bivalent.command({ speak: { language: "zh-Hans" } });
  const lines = [];
  for (const { link, until } of gallery.protocols.flatMap((it) => it.scenarios)) {
    for (const axis of ["order", "lamport", "time", "causal"]) {
      const figure = { axis, shade: "light", small: axis === "order" };
      const { drawing } = await bivalent.command({ draw: { link, step: until, figure } });
      lines.push(`${link} ${axis} ${await sum(drawing)}`);
    }
  }
  return lines;
}
