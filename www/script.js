// What scripts may ask of a run: `window.bivalent` on the page itself, and messages from the page
// around it where the run stands in a frame.  embed.js is the other end of those messages.
//
// A message is data and never code: what it may ask for is in the list below, numbers and lengths are
// bounded, and whoever is not the page around this one is not heard at all.

import { translator } from "./json.js";

/** The version of the interface, which every message bears. */
export const VERSION = 1;

/** The most letters of a command. */
const LONGEST = 65_536;
/** The most questions of one page that may wait for their answers. */
const MOST_WAITING = 64;
/** The greatest step that can be asked for. */
const LAST = 200_000;

/** What the page around a frame decides, as embed.js names it, and the most letters of each value. */
const SETTINGS = ["controls", "lang", "theme", "readonly", "autoplay", "height"];
const LONGEST_SETTING = 40;
/** The maximum length of a saved run. */
const LONGEST_SAVED = 4 * 1024 * 1024;

/** What may be asked for, and what each makes of its argument. */
const CALLS = {
  play: nothing,
  pause: nothing,
  step: (steps = 1) => whole(steps, 1),
  seek: (step) => whole(step, 0),
  command: text,
  view: () => text("look"),
  link: nothing,
  settings,
  invite: () => document.documentElement.classList.add("invited"),
  touch: gesture,
  save: nothing,
  restore: saved,
  key: repeatKey,
};

let ask = null;

/** A run, as scripts see it; its events are `step`, `stop`, `verdict`, `decided` and `error`. */
class Run extends EventTarget {
  get version() {
    return VERSION;
  }
  play() {
    return call("play");
  }
  pause() {
    return call("pause");
  }
  step(steps) {
    return call("step", steps);
  }
  seek(step) {
    return call("seek", step);
  }
  command(command) {
    return call("command", command);
  }
  view() {
    return call("view");
  }
  link() {
    return call("link");
  }
}

const run = new Run();
Object.defineProperty(globalThis, "bivalent", { value: Object.freeze(run), enumerable: true });

/** The program can be asked from now on. */
export function offer(ours) {
  ask = ours;
  tell("ready", { version: VERSION });
}

/** Something happened in the run. */
export function tell(event, detail) {
  // How high it would like to be, and that it shows nothing, is between a frame and what made it.
  if (!["size", "failed", "progress"].includes(event)) run.dispatchEvent(new CustomEvent(event, { detail }));
  post({ event, detail });
}

async function call(name, argument) {
  if (!ask) throw new Error("the run is not there yet");
  const checked = CALLS[name](argument);
  if (name === "key") return undefined;
  const isCommand = typeof checked === "string";
  const json = await translator(isCommand);
  if (isCommand && !json) throw new Error("the program for commands could not be downloaded; try again");
  const packed = isCommand ? json.packCommand(checked) : checked;
  const answer = await new Promise((resolve, reject) =>
    ask(isCommand ? "command" : name, packed, resolve, (words) => reject(new Error(words))),
  );
  if (!isCommand) return answer;
  const read = JSON.parse(json.answerToJson(answer));
  return name === "view" ? read.view : read;
}

function nothing() {
  return undefined;
}

function whole(number, least) {
  if (!Number.isInteger(number) || number < least || number > LAST) {
    throw new RangeError(`a whole number from ${least} to ${LAST} is needed`);
  }
  return number;
}

function text(command) {
  const written = JSON.stringify(command);
  if (written === undefined || written.length > LONGEST) {
    throw new RangeError(`a command of at most ${LONGEST} letters is needed`);
  }
  return written;
}

/** Puts settings in place of those in the address, where the program reads them. */
function settings(wanted) {
  const address = new URL(location.href);
  for (const name of SETTINGS) {
    const value = wanted?.[name];
    if (value === undefined) address.searchParams.delete(name);
    else if (typeof value === "string" && value.length <= LONGEST_SETTING) address.searchParams.set(name, value);
    else throw new RangeError(`${name}: a text of at most ${LONGEST_SETTING} letters is needed`);
  }
  history.replaceState(null, "", address);
  reserveHeight();
}

/**
 * Checks the process or message that the reader has clicked in the player, and the step.
 * @param {{ item: unknown, step: number }} click
 * @returns {[string, number]}
 */
function gesture({ item, step }) {
  if (typeof item !== "string" || item.length > LONGEST_SETTING) throw new RangeError("a process or a message is needed");
  return [item, whole(step, 0)];
}

/** Wraps a saved run in a list, because a plain text would be taken for a command. */
function saved(kept) {
  if (typeof kept !== "string" || kept.length > LONGEST_SAVED) throw new RangeError("a saved run is needed");
  return [kept];
}

// The page around this one.

/** The origin of the page around this one, as embed.js says it; any, where that page has none. */
const asked = new URLSearchParams(location.search).get("origin");
// Chromium calls the origin of a local file `file://`, but its messages come from `null`.
const around = asked && asked !== "null" && !asked.startsWith("file:") ? asked : "*";
const isFrame = parent !== window && new URLSearchParams(location.search).has("embed");
let waiting = 0;

if (isFrame) addEventListener("message", hear);

/** Makes an embed fill the height that its element reserved, or all of a plain frame. */
function reserveHeight() {
  const height = Number(new URLSearchParams(location.search).get("height"));
  const reserved = !isFrame ? "100vh" : height > 0 ? `${height}px` : null;
  if (parent !== window) document.documentElement.style.setProperty("--reserved", reserved);
}
reserveHeight();
document.documentElement.classList.toggle("plain-frame", !isFrame && parent !== window);
document.documentElement.classList.toggle("invited", isFrame && new URLSearchParams(location.search).has("invited"));

// A slide deck around the embed keeps its keys: the page keys always, and the arrows unless the
// reader came here with the keyboard. Keys that the page does not use come back by `repeatKey`.
let usesPointer = false;
if (isFrame) {
  addEventListener("pointerdown", () => (usesPointer = true), true);
  addEventListener("keydown", passKey, true);
}

// CSS cannot ask whether a pinch has magnified the page.
visualViewport?.addEventListener("resize", () => {
  document.documentElement.classList.toggle("is-magnified", (visualViewport?.scale ?? 1) > 1.05);
});

// A vertical wheel movement over an embedded diagram scrolls the article.
if (parent !== window) {
  const isScroll = ({ ctrlKey, metaKey, deltaX, deltaY }) => !ctrlKey && !metaKey && Math.abs(deltaY) > Math.abs(deltaX);
  addEventListener("wheel", (event) => isScroll(event) && event.stopPropagation(), true);
}

function passKey(event) {
  const { key, keyCode, shiftKey, target } = event;
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (key === "Tab") usesPointer = false;
  const isArrow = usesPointer && key.startsWith("Arrow") && !target.closest("input, .menu");
  if (!event.isTrusted || target.closest("select, textarea") || !(isArrow || key.startsWith("Page"))) return;
  event.stopImmediatePropagation();
  if (target.closest("input")) event.preventDefault();
  post({ event: "key", detail: { key, keyCode, shiftKey } });
}

function repeatKey(press) {
  if (!/^Arrow(Left|Right|Up|Down)$/.test(press?.key)) return;
  const options = { key: press.key, shiftKey: press.shiftKey === true, bubbles: true, cancelable: true };
  document.activeElement?.dispatchEvent(new KeyboardEvent("keydown", options));
}

function hear({ data, source, origin }) {
  const isTheirs = source === parent && (around === "*" || origin === around);
  if (isTheirs && isRequest(data)) answer(data);
}

function isRequest(data) {
  return typeof data === "object" && data?.bivalent === VERSION && Number.isSafeInteger(data.id);
}

async function answer({ id, call: name, argument }) {
  try {
    if (typeof name !== "string" || !Object.hasOwn(CALLS, name)) throw new Error("no such call");
    if (waiting >= MOST_WAITING) throw new Error("too many calls wait for their answers");
    waiting += 1;
    try {
      post({ id, answer: await call(name, argument) });
    } finally {
      waiting -= 1;
    }
  } catch (error) {
    post({ id, error: String(error?.message ?? error) });
  }
}

function post(message) {
  if (isFrame) parent.postMessage({ bivalent: VERSION, ...message }, around);
}
