// Present: its pictures can be read from the back row, and still take clicks and drags.

import assert from "node:assert/strict";
import { test } from "node:test";
import { centreOf, click, drag } from "./support/hand.mjs";
import { settle } from "./support/moves.mjs";
import { handle, runView } from "./support/story.mjs";
import { chromium, ready, sample, until } from "./support/support.mjs";

const MIN_LABEL_SIZE = 16;

/** Keeps the texts of each canvas since it was last cleared, with their sizes and boxes on the screen. It runs in the page. */
function watchCanvases() {
  const { clearRect, fillText } = CanvasRenderingContext2D.prototype;
  Object.assign(CanvasRenderingContext2D.prototype, {
    clearRect(...area) {
      this.canvas.labels = [];
      clearRect.apply(this, area);
    },
    fillText(text, x, y) {
      const room = this.canvas.getBoundingClientRect();
      const matrix = new DOMMatrix().translate(room.x, room.y).scale(room.width / this.canvas.width).multiply(this.getTransform());
      const size = Number(/([\d.]+)px/.exec(this.font)[1]) * matrix.a;
      const { width, actualBoundingBoxLeft } = this.measureText(text);
      const start = matrix.transformPoint({ x: x - actualBoundingBoxLeft, y });
      (this.canvas.labels ??= []).push({ text, size, box: new DOMRect(start.x, start.y - size, width * matrix.a, 1.2 * size) });
      fillText.call(this, text, x, y);
    },
  });
}

/** Returns the visible labels of the pictures. It runs in the page. */
function labelsOfPictures() {
  // `checkVisibility` misses a hidden group of a drawing, and text for screen readers.
  function isHidden(element) {
    const { display, clipPath } = getComputedStyle(element);
    return display === "none" || clipPath === "inset(50%)" || (element !== document.body && isHidden(element.parentElement));
  }

  const labels = [];
  for (const picture of document.querySelectorAll(".card-picture")) {
    const room = picture.getBoundingClientRect();
    const add = ({ text, size, box }) => {
      const isClipped = box.left < room.left - 1 || box.right > room.right + 1 || box.top < room.top - 2 || box.bottom > room.bottom + 2;
      labels.push({ text, size, isClipped, box: box.toJSON() });
    };

    for (const canvas of picture.querySelectorAll("canvas")) canvas.labels?.forEach(add);

    const nodes = document.createTreeWalker(picture, NodeFilter.SHOW_TEXT);
    while (nodes.nextNode()) {
      const { data: text, parentElement: element } = nodes.currentNode;
      if (!text.trim() || !element.checkVisibility({ visibilityProperty: true }) || isHidden(element)) continue;

      const range = new Range();
      range.selectNode(nodes.currentNode);
      const content = element.closest(".fitted-content");
      const zoom = element.getScreenCTM?.().a ?? (content ? content.getBoundingClientRect().width / content.offsetWidth : 1);
      add({ text, size: zoom * Number.parseFloat(getComputedStyle(element).fontSize), box: range.getClientRects()[0] });
    }
  }
  return labels;
}

/** True if the letters of two labels overlap. A box includes the space above and below them. */
function overlap({ box: a }, { box: b }) {
  const across = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const down = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return across > 2 && down > 0.4 * Math.min(a.height, b.height);
}

function faultsOf(labels) {
  const faults = [];
  for (const [index, label] of labels.entries()) {
    if (label.size < MIN_LABEL_SIZE) faults.push(`"${label.text}" has ${label.size.toFixed(1)} px`);
    if (label.isClipped) faults.push(`"${label.text}" is clipped`);
    const covered = labels.slice(index + 1).find((other) => overlap(label, other));
    if (covered) faults.push(`"${label.text}" overlaps "${covered.text}"`);
  }
  return faults;
}

async function present(t, algorithm, language = "en") {
  const { open } = await chromium(t);
  const options = { simple: true, reducedMotion: "reduce", viewport: { width: 1280, height: 720 }, language, before: (page) => page.addInitScript(watchCanvases) };
  const page = await open(`?algorithm=${algorithm}`, options);
  await ready(page);
  await page.locator(".screen-actions").waitFor();
  await page.keyboard.press("f");
  await page.locator(".lecture .card-picture").first().waitFor();
  await settle(page);
  return page;
}

for (const language of sample(["en", "zh-CN"], 2)) {
  for (const algorithm of ["paxos", "raft", "pbft", "clocks", "abd", "pastry"]) {
    test(`at 1280 x 720, the labels of ${algorithm} are large, whole and apart (${language})`, async (t) => {
      const page = await present(t, algorithm, language);
      const { step, script } = await runView(page);
      for (const stop of new Set([step, ...script.stops.map((it) => it.step)])) {
        await page.evaluate((step) => bivalent.seek(step), stop);
        await settle(page);
        const labels = await page.evaluate(labelsOfPictures);
        assert.ok(labels.length >= 3, `step ${stop} has labels`);
        assert.deepEqual(faultsOf(labels), [], `step ${stop}`);
      }
    });
  }
}

test("a drag and a click hit the magnified network", async (t) => {
  const page = await present(t, "paxos");
  const hasMove = (move) => until(async () => (await runView(page)).link.includes(move), move);

  const from = await centreOf(handle(page, 2));
  await drag(page, from, { x: from.x + 70, y: from.y - 40 });
  await hasMove("move.2.");
  await settle(page);
  await click(handle(page, 4));
  await hasMove("crash.4");
});
