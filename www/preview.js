// @ts-check
// Runs the light player in the editor. The page's content security policy forbids the player's own
// page, so its data and styles go into a shadow root. tools/build/bundle.mjs prepends the player's scripts.

import { createMain, readPlayerFile } from "./player_file.js";

/** The player fills its pane. The code is beside it, and its results were checked just now. */
const STYLES = `
  main { --height: 100%; }
  main.has-code { grid-template-rows: auto 0 minmax(0, 1fr) auto auto 56px auto; }
  .tabs, .results > :not(.unknown) > small:last-child { display: none; }
  .results > * > small:last-child { font-size: 0; }
  .search { font-size: 13px; }
  :host(.stale) :is(.verdicts, .results, .fixes .what-if svg) { opacity: 0; transition: opacity 0s var(--stale-delay); }
  :host(.stale) .fixes .what-ifs .what-if { --tone: var(--quiet); transition: color 0s var(--stale-delay); }
  @container (min-width: 530px) {
    main.has-code { grid-template-columns: auto minmax(30%, 1fr) minmax(0, max-content) 136px; }
    .has-code > header { grid-column: 1 / 3; }
    .has-code > .verdicts { grid-row: 1; padding-top: 10px; }
  }
  @container (max-width: 529px) {
    main { --height: max(100%, var(--narrow-height)); }
    main.has-code { grid-template-rows: auto 0 auto minmax(0, 1fr) auto auto 56px auto; }
  }`;

/** The height of the tabs and of the note that those styles hide, in pixels. */
const SAVED_HEIGHT = 50;

/** The player's events that the editor reacts to. */
const EVENTS = ["step", "watch", "try", "search"];

/** @type {ReturnType<typeof createPlayer> | null} */
let shown = null;

/** The track and the step at which that player began. */
let start = { track: 0, step: 0 };

/**
 * Shows one track of a figure, at its poster or at the step that the author has chosen. The host's attributes describe each event
 * before it fires `change`.
 * @param {string} page the text of a player's file
 * @param {number} track
 */
export function show(page, track) {
  const host = document.querySelector(".figure-preview");
  if (!(host instanceof HTMLElement)) return;
  const { styles, heights, figure } = readPlayerFile(page);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles.replaceAll(":root.dark", ":host(.dark)").replaceAll(":root", ":host") + STYLES);
  const main = fill(createMain(2), { role: "group" });
  main.style.setProperty("--narrow-height", `${heights.narrow - SAVED_HEIGHT}px`);
  const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
  root.adoptedStyleSheets = [sheet];
  root.replaceChildren(main);

  const before = shown?.position();
  const hasChosenStep = before && before.step !== start.step && start.track === track;
  shown?.destroy();
  shown = createPlayer(main, figure, (event, detail) => {
    if (event === "track") host.dataset.track = detail;
    if (event === "step") host.dataset.step = detail.step;
    if (!EVENTS.includes(event)) return;
    host.dataset.event = event;
    host.dispatchEvent(new Event("change", { bubbles: true }));
  });
  shown.calls.settings({ controls: "min", readonly: false });
  shown.showVerdicts();
  if (track > 0) shown.calls.track(track);

  // The caption that is being edited stays in view. In a run of another length, its step means nothing.
  const { step, steps } = shown.position();
  start = { track, step };
  if (hasChosenStep && before.steps === steps) shown.calls.seek(before.step);
}

export function close() {
  shown?.destroy();
  shown = null;
  document.querySelector(".figure-preview")?.shadowRoot?.replaceChildren();
}
