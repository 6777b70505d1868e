// @ts-check
// Records fenced blocks with the full engine, in a hidden frame of embed.js. src/web/recorder.rs is the other end.

import { compile } from "./compile.js";
import { readPlayerFile } from "./player_file.js";

/** @type {{ script: string, wasm: string, bytes: number }} */
// @ts-expect-error tools/build/bundle.mjs defines it.
const engine = ENGINE;

/** @type {(event: string, detail?: unknown) => void} */
const tell = (event, detail) => parent.postMessage({ bivalent: 1, event, detail }, "*");

let arrived = 0;
const program = compile(engine.wasm, (bytes) => tell("progress", (arrived += bytes) / engine.bytes));
// Each request reports the failure.
program.catch(() => {});
/** @type {Worker | null} */
let worker = null;

async function startWorker() {
  const compiled = await program;
  const started = new Worker(new URL(engine.script, import.meta.url), { type: "module" });
  started.postMessage(compiled);
  return started;
}

/**
 * Converts a poster to the data from which embed.js builds it.
 * @param {Node} node
 * @returns {unknown}
 */
function toData(node) {
  if (!(node instanceof Element)) return node.textContent;
  const attributes = [...node.attributes].map(({ name, value }) => [name, value]);
  return { name: node.localName, attributes, children: [...node.childNodes].map(toData) };
}

/** @type {(text: string, language: string) => Promise<object>} */
async function record(text, language) {
  const running = (worker ??= await startWorker());
  const recording = await new Promise((resolve, reject) => {
    // A text is the message of a panic.
    running.onmessage = ({ data }) => (typeof data === "string" ? reject(new Error(data)) : resolve(data));
    running.onerror = ({ message }) => reject(new Error(message ?? engine.script));
    running.postMessage([text, language]);
  });
  if (!recording.player) return recording;
  const { heights, figure } = readPlayerFile(recording.player);
  const [{ first, poster }] = figure.tracks;
  return {
    ...recording,
    attributes: [...recording.attributes, ["height", heights.wide], ["narrow-height", heights.narrow]],
    poster: toData(new DOMParser().parseFromString(recording.poster, "image/svg+xml").documentElement),
    start: { step: first + poster, isRun: figure.isRun },
  };
}

addEventListener("message", async ({ data, source }) => {
  if (source !== parent || data?.bivalent !== 1 || data.call !== "record") return;
  const wanted = [String(data.argument?.language), ...navigator.languages].map((tag) => tag.slice(0, 2).toLowerCase());
  const language = wanted.find((tag) => tag === "en" || tag === "zh") ?? "en";
  try {
    tell("recorded", await record(String(data.argument?.text), language));
  } catch (error) {
    worker?.terminate();
    worker = null;
    const advice = language === "zh" ? "无法生成插图：请检查网络连接，然后刷新页面" : "the figure could not be made: check the connection and reload the page";
    tell("recorded", { error: `${advice} (${error})` });
  }
});
tell("ready");
