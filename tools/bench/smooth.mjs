// Measures playback in Chromium without a graphics card. For Raft with five servers, prints the frame
// rate and how long messages stand still. For 50 processes with 200 messages in flight, prints the frame
// rate, the scripting time per frame, the longest tasks, and the memory over ten (or MINUTES) minutes.

import { readFileSync } from "node:fs";
import { setTimeout as pause } from "node:timers/promises";
import { chromium, ready, until } from "../../tests/browser/support/support.mjs";
import { quantile, trace } from "./trace.mjs";

/** About 200 messages are under way at any time of this run, which does not end. */
const LINK = "#v1/lamport?n=50&pattern=random&pace=14";
const RAFT = "#v1/raft?n=5&at=60";
const SECONDS = 8;
const MINUTES = Number(process.env.MINUTES ?? 10);

const ends = [];
const { open } = await chromium({ after: (end) => ends.push(end) });

const raft = await play(RAFT, 5);
const { frames, still } = await watchMessages(raft);
await raft.release();

const page = await play(LINK, 200);
const { scripting, tasks } = await trace(page, () => pause(SECONDS * 1000));
const table = [
  ["while Raft with five servers plays", "", "target"],
  ["frames a second", (frames / SECONDS).toFixed(0)],
  ["time that messages stand still", `${(100 * still).toFixed(0)}%`, "10%"],
  ["while 50 processes play, with 200 messages under way", ""],
  ["frames a second", (scripting.length / SECONDS).toFixed(0)],
  ["scripting a frame, median", `${quantile(scripting, 0.5).toFixed(1)} ms`],
  ["scripting a frame, 95th percentile", `${quantile(scripting, 0.95).toFixed(1)} ms`],
  ["longest task", `${Math.max(...tasks).toFixed(0)} ms`],
  ["tasks over 50 ms", String(tasks.filter((task) => task > 50).length)],
];
for (const [name, value, target = ""] of table) console.log(name.padEnd(54), value.padStart(8), target.padStart(10));

console.log(`\nmemory over ${MINUTES} minutes of play      in the page's heap    elements    of the process`);
for (const minute of Array(MINUTES).keys()) {
  await pause(60_000);
  const { heap, elements, resident } = await memory(page);
  const megabytes = (bytes) => `${(bytes / 1e6).toFixed(1)} MB`;
  const cells = [`after minute ${minute + 1}`.padEnd(34), megabytes(heap).padStart(18), String(elements).padStart(11)];
  console.log(...cells, (resident ? megabytes(resident) : "?").padStart(17));
}
for (const end of ends) await end();

/**
 * Opens a run and plays it at normal speed for a number of steps.
 * @param {string} link
 * @param {number} steps
 */
async function play(link, steps) {
  const page = await open(link);
  await ready(page);
  const button = page.locator(".tool.primary");
  if (/Play/.test(await button.getAttribute("aria-label"))) await button.click();
  const step = () => page.locator(".where").innerText().then((text) => Number(/\d+/.exec(text)[0]));
  const before = await step();
  await until(async () => (await step()) > before + steps, "the run to play");
  return page;
}

/**
 * Counts the frames of `SECONDS`, and the fraction of their frames in which messages do not move.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<{ frames: number, still: number }>}
 */
function watchMessages(page) {
  return page.evaluate(async (seconds) => {
    const places = new Map();
    const end = performance.now() + seconds * 1000;
    let [frames, still, all] = [0, 0, 0];
    for (; (await new Promise(requestAnimationFrame)) < end; frames += 1) {
      for (const token of document.querySelectorAll(".token")) {
        const [id, place] = [token.getAttribute("data-message"), token.getAttribute("transform")];
        still += Number(places.get(id) === place);
        all += 1;
        places.set(id, place);
      }
    }
    return { frames, still: still / all };
  }, SECONDS);
}

/** What the page holds once what it no longer needs is swept away. */
async function memory(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("HeapProfiler.collectGarbage");
  const { usedSize } = await session.send("Runtime.getHeapUsage");
  const { nodes } = await session.send("Memory.getDOMCounters");
  await session.detach();
  return { heap: usedSize, elements: nodes, resident: await residentSize(page) };
}

/** The memory of the page's process, its worker and their program included; only Linux tells. */
async function residentSize(page) {
  const session = await page.context().browser().newBrowserCDPSession();
  const { processInfo } = await session.send("SystemInfo.getProcessInfo");
  await session.detach();
  const sizes = processInfo.filter(({ type }) => type === "renderer").map(({ id }) => resident(id));
  return Math.max(...sizes);
}

function resident(id) {
  try {
    return Number(/VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${id}/status`, "utf8"))[1]) * 1000;
  } catch {
    return 0;
  }
}
