// @ts-check
// Plays the recording of a block, which embed.js sends. tools/build/bundle.mjs prepends the player's scripts.

import { createMain, readPlayerFile } from "./player_file.js";

/** @param {MessageEvent} message */
function showRecording({ data, source }) {
  if (source !== parent || data?.bivalent !== 1 || data.call !== "show") return;
  removeEventListener("message", showRecording);
  const { language, styles, figure } = readPlayerFile(data.argument);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(styles);
  document.adoptedStyleSheets = [sheet];
  document.documentElement.lang = language;
  document.title = figure.tracks[0].title;
  document.body.append(fill(createMain(1), { "aria-label": document.title }));
  startPlayer(figure);
}

addEventListener("message", showRecording);
parent.postMessage({ bivalent: 1, event: "empty" }, "*");
