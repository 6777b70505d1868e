// @ts-check
// A shared run looks the same on its screen, in an embed, in the player and on the poster.

import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { command } from "./support/command.mjs";
import { scratchFolder } from "./support/scratch.mjs";
import { closeShare, sharedText } from "./support/sharing.mjs";
import { TWO_VALUES } from "./support/story.mjs";
import { NOT_IN_DRAFT, chromium, until } from "./support/support.mjs";

/** @typedef {import("playwright-core").Page} Page */

const TWO_LEADERS =
  "#v1/raft?schedule=async&commands=0&bug=votes-survive&no-op=off&name=votes-survive&do=fire.0-1;next.0-1;next.1-1;fire.0-2;" +
  "next.0-6;next.2-1;fire.4-1;fire.4-2;next.4-6;next.1-2;next.4-8;next.3-1";
const CHORD = "#v1/chord?n=10&ids=1,8,14,21,32,38,42,48,51,56&name=opening&do=ask.1.lookup.54";

/**
 * The name and the link of each run, and the size of its figure's network. A draft tests the first two.
 * @type {[string, string, number[]][]}
 */
const RUNS = [
  ["two leaders in Raft", TWO_LEADERS, [700, 290]],
  ["a delayed Commit", "#v1/commit?n=3&bug=impatient&name=impatient&do=5:delay.0-3.900", [700, 290]],
  ["two values in Paxos", `${TWO_VALUES}&name=ignore-votes`, [290, 290]],
  ["an unchecked digest in PBFT", "#v1/pbft?n=6&clients=2&bug=unchecked-digest&name=unchecked-digest&do=turn.0.hand;4:forge.0-3.body.4", [700, 310]],
  ["the crash of PBFT's primary", "#v1/pbft?name=opening&do=30:crash.0;ask.4.put-a.7&fig-view=stage,phases", [700, 290]],
  ["the crash of Raft's leader", "#v1/raft?name=opening&do=32:crash.3;81:ask.0.command.7&at=103", [700, 290]],
  ["clocks that do not jump", "#v1/lamport?n=3&bug=no-jump&name=no-jump", []],
  ["the opening of Paxos", "#v1/paxos?proposers=1&backoff=on&name=opening", [290, 290]],
  ["the opening of Chord", CHORD, [410, 376]],
  ["a second lookup in Chord, shared before its end", `${CHORD};ask.0.lookup.39`, [410, 376]],
];

/** The size of a figure's grid beside its network. */
const GRID_SIZE = [382, 340];
/** The room in which a page, at its largest zoom, lays a log out as wide as a figure does below its network. */
const LOG_SIZE = [978, 600];

/** Returns the words of a screen, an embed or a player, without punctuation and spaces. It runs in the page. */
function readWords() {
  /** @type {(element: Element) => string} */
  const letters = (element) => {
    const copy = /** @type {Element} */ (element.cloneNode(true));
    for (const mark of copy.querySelectorAll(".hidden, .stop, title")) mark.remove();
    return (copy.textContent ?? "").replaceAll(/[^\p{L}\d]/gu, "");
  };
  /** @type {(selector: string) => string[]} */
  const all = (selector) => [...document.querySelectorAll(selector)].map(letters);
  /** @type {(process: Element) => string} */
  const disc = (process) => [...process.querySelectorAll(".process-name, .decided-letter, .crown, .witness-ring")].map((it) => it.textContent || it.classList[0]).join();

  return {
    title: all(".screen-title, .embed-title, main > header > h1"),
    clause: all(".struck-clause .clause, .off-rule del").slice(0, 1),
    properties: all(".card .lane-head, .verdicts > .shown > .chip"),
    caption: all(".sentence > p, .captions > .shown"),
    stops: all(".track-stop, .timeline > .stop:not(.dot)").sort(),
    discs: [...document.querySelectorAll(".process")].map(disc).sort(),
  };
}

/**
 * Returns the text, the colours and the opacity of each visible element of the network and the grid. It runs in the page.
 * @param {boolean} isPoster a poster has no classes, so all its elements are returned
 */
function readDrawing(isPoster) {
  // Controls, the halo of the acting process, and the timers that only the page animates may differ. So may an overlay's table,
  // the names of messages, which depend on the room around their tokens, the key that a figure adds, and PBFT's chart, which fills its room.
  const EXCEPTIONS = "defs, .halo, .invitation, .clock-face, .timer-arc, .node-table, .name-tag, .log-legend, .key-text, .phases-chart";
  const canvas = /** @type {OffscreenCanvasRenderingContext2D} */ (new OffscreenCanvas(1, 1).getContext("2d", { willReadFrequently: true }));
  /** @type {(paint: string) => string} */
  const colour = (paint) => {
    canvas.clearRect(0, 0, 1, 1);
    canvas.fillStyle = paint === "none" ? "transparent" : paint;
    canvas.fillRect(0, 0, 1, 1);
    const [red, green, blue, alpha] = canvas.getImageData(0, 0, 1, 1).data;
    return alpha ? `${red},${green},${blue}` : "";
  };
  /** @type {(element: Element | null) => number} */
  const opacity = (element) => (element ? Number(getComputedStyle(element).opacity) * opacity(element.parentElement) : 1);

  const [shapes, messages] = [[], new Set()];
  const root = isPoster ? "svg" : ":is(.stage-room, .log-grid-room, .picture) > svg";
  for (const element of document.querySelectorAll(`${root} :is(path, rect, circle, polygon, text:not(:has(tspan)), tspan)`)) {
    const { fill, stroke } = getComputedStyle(element);
    const isVisible = element.checkVisibility({ visibilityProperty: true, opacityProperty: true }) && (colour(fill) || colour(stroke));
    // The shapes of a diagram have no classes.
    const isDiagram = !isPoster && !element.closest("svg [class]:not(.later-events)");
    if (!isVisible || isDiagram || element.closest(EXCEPTIONS)) continue;

    // Messages are grouped by the room that they have.
    const strength = opacity(element).toFixed(2);
    const text = element.matches("text, tspan") ? element.textContent : "";
    // A poster draws the outline of a text as another element.
    const paints = [`fill ${colour(fill)}`, `stroke ${colour(stroke)}`];
    const layers = element.matches("text, tspan") ? paints : [paints.join(" ")];
    if (element.closest(".token, .track-line.message-line")) messages.add(strength);
    else shapes.push(...layers.map((layer) => `${element.localName} "${text}" ${layer} opacity ${strength}`));
  }
  return { shapes: shapes.sort(), messages: [...messages].sort() };
}

/**
 * Gives the boxes of a page's network and grid the sizes that they have in the figure.
 * @param {Page} page
 * @param {number[]} network
 */
async function resize(page, network) {
  const grid = network[0] === 700 ? LOG_SIZE : GRID_SIZE;
  for (const [selector, [width, height]] of Object.entries({ ".stage-room": network, ".log-grid-room": grid })) {
    const style = { flex: "none", width: `${width}px`, height: `${height}px` };
    await page.locator(selector).evaluateAll((rooms, style) => rooms.forEach((room) => Object.assign(room.style, style)), style);
  }
}

/**
 * Waits until a page shows what the player shows, and otherwise reports the difference.
 * @param {Page} page
 * @param {Page} player
 * @param {(isPoster: boolean) => Record<string, string[]>} read
 */
async function assertSame(page, player, read) {
  const expected = await player.evaluate(read, false);
  const shown = async () => {
    const all = await page.evaluate(read, false);
    // The player of a failed run names only the failed property, which the page must then have too.
    const isNamed = (/** @type {string} */ property) => property === expected.properties?.[0];
    return expected.properties?.length === 1 ? { ...all, properties: all.properties?.filter(isNamed) } : all;
  };
  const isSame = async () => JSON.stringify(await shown()) === JSON.stringify(expected);
  await until(isSame).catch(async () => assert.deepEqual(await shown(), expected));
}

for (const [index, [name, link, network]] of RUNS.entries()) {
  test(`screen, embed, player and poster agree on ${name}`, index < 2 ? {} : NOT_IN_DRAFT, async (t) => {
    const { open } = await chromium(t);
    const options = { simple: true, reducedMotion: "reduce" };
    const inArticle = { ...options, viewport: { width: 700, height: 900 } };
    const folder = scratchFolder();

    const screen = await open(link, options);
    await screen.locator(".card-play").waitFor();
    await screen.evaluate("bivalent.view().then((view) => bivalent.seek(view.script.length))");
    await sharedText(screen);
    for (const chip of await screen.getByRole("button", { name: "As on screen" }).all()) await chip.click();
    const shared = /#v1\/[^"\s]*/.exec(await sharedText(screen, "Embed", "Any web page"))?.[0].replaceAll("&amp;", "&");
    await closeShare(screen);

    /** @type {(format: string, file: string) => Promise<Page>} */
    const openExport = (format, file) => {
      writeFileSync(join(folder, file), command("export", shared, "--format", format));
      return open(pathToFileURL(join(folder, file)).href, inArticle);
    };
    const [player, poster] = [await openExport("player", "figure.html"), await openExport("poster", "figure.svg")];
    const embed = await open(`?embed=1${shared}`, inArticle);
    await embed.locator(".card-play").waitFor();

    // The player opens at its poster.
    const [played, printed] = [await player.evaluate(readDrawing, false), await poster.evaluate(readDrawing, true)];
    assert.equal(played.shapes.length > 0, network.length > 0);
    assert.deepEqual(played.shapes.filter((shape) => !printed.shapes.includes(shape)), []);

    const { captions } = JSON.parse((await player.locator("#figure").textContent()) ?? "").tracks[0];
    assert.ok(captions.length > 0);
    for (const read of [readWords, readDrawing]) {
      for (const [step] of captions) {
        await player.getByRole("slider").fill(`${step}`);
        for (const page of [screen, embed]) {
          await page.evaluate(`bivalent.seek(${step})`);
          if (read === readDrawing) await resize(page, network);
          await assertSame(page, player, read);
        }
      }
    }
  });
}

test("on a phone, a figure of PBFT opens with the disagreeing replicas in view", NOT_IN_DRAFT, async (t) => {
  const { open } = await chromium(t);
  const folder = scratchFolder();
  const link = "#v1/pbft?n=6&clients=2&bug=quorum-off-by-one&name=quorum-off-by-one&do=turn.0.equivocate&fig-view=stage,phases";
  const file = join(folder, "figure.html");
  writeFileSync(file, command("export", link, "--format", "player"));

  const player = await open(pathToFileURL(file).href, { viewport: { width: 390, height: 664 } });
  /** @type {(picture: Element) => number} */
  const conflictsInView = (picture) => {
    const { top, bottom } = picture.getBoundingClientRect();
    const rings = [...picture.querySelectorAll(":scope > svg .phases-conflict")];
    return rings.filter((it) => it.getBoundingClientRect().top >= top && it.getBoundingClientRect().bottom <= bottom).length;
  };
  await until(async () => (await player.locator(".picture").evaluate(conflictsInView)) === 3, "the executed requests");
});
