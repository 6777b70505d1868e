// @ts-check
// Records the animation of the READMEs, in which a visitor crashes the proposer of Paxos and watches the recovery.
//
//   node tools/pictures/screencast.mjs [ROOT [LANGUAGE]]    the built page, dist/ by default; en or zh-Hans, both by default
//
// It needs FFmpeg. The page's clock advances only between frames, so a slow machine skips no motion.

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launch } from "../test/chromium.mjs";
import { serve } from "../serve.mjs";

/** @typedef {{ x: number, y: number }} Point */

const folder = join(import.meta.dirname, "../../docs/pictures/");
const VIEWPORT = { width: 1100, height: 680 };
const MAX_BYTES = 2_000_000;

const FRAME_MS = 100;
const RESULT_MS = 3000;
const FRAMES_PER_MOVEMENT = 5;
const MAX_FRAMES_TO_RESULT = 300;

/** A point beside the network, because playback waits while the pointer is on a message. */
const RESTING_PLACE = { x: 660, y: 400 };

/** Draws a pointer that follows the mouse, because screenshots have none. It runs in the page. */
function drawPointer() {
  const pointer = document.body.appendChild(document.createElement("div"));
  pointer.innerHTML = `<svg width="64" height="64" viewBox="-32 -32 64 64">
    <circle r="0" fill="#5b3fa8" opacity="0.35" />
    <path d="M0 0v25l6-5.5 4.5 10 4.5-2-4.5-10h8z" fill="black" stroke="white" stroke-width="2" />
  </svg>`;
  pointer.style.cssText = "position: fixed; z-index: 999; left: -32px; top: -32px; pointer-events: none";

  /** @param {PointerEvent} event */
  const follow = ({ clientX, clientY, buttons }) => {
    pointer.style.translate = `${clientX}px ${clientY}px`;
    pointer.querySelector("circle")?.setAttribute("r", buttons ? "22" : "0");
  };
  for (const type of /** @type {const} */ (["pointermove", "pointerdown", "pointerup"])) addEventListener(type, follow, true);
}

/** Operates a page with the mouse, and keeps a picture of every frame. */
class Recording {
  frames = mkdtempSync(join(tmpdir(), "bivalent-"));
  /** @type {string[]} The frames and their durations, in the format of FFmpeg's concat demuxer. */
  sequence = [];
  pointer = RESTING_PLACE;
  milliseconds = 0;

  /**
   * @param {import("playwright-core").Page} page
   * @param {import("playwright-core").CDPSession} devtools
   */
  constructor(page, devtools) {
    this.page = page;
    this.devtools = devtools;
  }

  /** Advances the page by one frame, which the animation shows for `duration` milliseconds. */
  async frame(duration = FRAME_MS) {
    await this.page.clock.fastForward(FRAME_MS);

    // Playwright's own screenshots take longer.
    const { data } = await this.devtools.send("Page.captureScreenshot", { optimizeForSpeed: true });
    const path = join(this.frames, `${this.sequence.length}.png`);
    writeFileSync(path, data, "base64");
    this.sequence.push(`file '${path}'\noption framerate 100\nduration ${duration / 1000}\n`);
    this.milliseconds += duration;
  }

  /** @param {Point} target */
  async moveTo(target) {
    const start = this.pointer;
    for (let frame = 1; frame <= FRAMES_PER_MOVEMENT; frame += 1) {
      const share = Math.sin((frame / FRAMES_PER_MOVEMENT) * (Math.PI / 2));
      await this.page.mouse.move(start.x + (target.x - start.x) * share, start.y + (target.y - start.y) * share);
      await this.frame();
    }
    this.pointer = target;
  }

  /** @param {string} selector */
  async press(selector) {
    const box = await this.page.locator(selector).boundingBox();
    if (!box) throw new Error(`${selector} is not visible`);
    await this.moveTo({ x: box.x + box.width / 2, y: box.y + box.height / 2 });
    await this.page.mouse.down();
    await this.frame(4 * FRAME_MS);
  }

  async release() {
    await this.page.mouse.up();
    await this.frame();
  }

  /** @param {string} selector */
  async click(selector) {
    await this.press(selector);
    await this.release();
  }

  /** Plays to the result of the last intervention, and holds it. */
  async result() {
    await this.moveTo(RESTING_PLACE);
    for (let frame = 0; await this.page.locator(".sentence.is-watching").isVisible(); frame += 1) {
      if (frame === MAX_FRAMES_TO_RESULT) throw new Error("the run reaches no result");
      await this.frame();
    }
    // The transitions of the last step must end before the picture stands still.
    await this.frame();
    await this.frame();
    console.log(`${this.milliseconds / 1000} s: ${await this.page.locator(".sentence p").innerText()}`);
    await this.frame(RESULT_MS);
  }

  /** @param {string} path */
  save(path) {
    const list = join(this.frames, "frames.txt");
    writeFileSync(list, this.sequence.join(""));

    // With one palette and no dithering, the file stores only the pixels that change.
    const palette = "split[a][b];[a]palettegen=max_colors=128[palette];[b][palette]paletteuse=dither=none";
    const timing = ["-fps_mode", "vfr", "-final_delay", String(RESULT_MS / 10)];
    execFileSync("ffmpeg", ["-y", "-v", "error", "-f", "concat", "-safe", "0", "-i", list, "-vf", palette, ...timing, path]);

    if (statSync(path).size > MAX_BYTES) throw new Error(`${path} has more than ${MAX_BYTES} bytes. Its frames are in ${this.frames}`);
    rmSync(this.frames, { recursive: true });
  }
}

/** @param {number} id */
const disc = (id) => `.stage [data-process="${id}"] .body-of`;

const [root = "dist", onlyLanguage] = process.argv.slice(2);
const server = await serve({ root });
const browser = await launch();

for (const language of onlyLanguage ? [onlyLanguage] : ["en", "zh-Hans"]) {
  const page = await browser.newPage({ viewport: VIEWPORT, serviceWorkers: "block" });
  await page.clock.install({ time: 0 });
  await page.goto(`${server.url}?lang=${language}#v1/paxos?proposers=1&backoff=on&name=opening&at=11`);
  await page.locator(disc(0)).waitFor();
  await page.clock.pauseAt(600_000);
  await page.evaluate(drawPointer);

  const recording = new Recording(page, await page.context().newCDPSession(page));

  await recording.frame(10 * FRAME_MS);
  await recording.click(disc(0));
  await recording.result();

  await page.close();
  recording.save(`${folder}screen.${language}.gif`);
}

await browser.close();
await server.close();
