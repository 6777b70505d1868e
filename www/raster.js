// The PNG and GIF renderer. The build bundles this file with the glue of that program. The engine's worker imports it for PNG.
// For GIF it runs as a worker of its own, which the page ends to cancel.

import start, { gif, picture } from "program";

export default async function load() {
  await start({ module_or_path: new URL(PROGRAM, import.meta.url) });
  return picture;
}

// Receives an animated SVG. Posts percentages, and then the result of `gif` or an error message.
if (globalThis.name === "gif") {
  addEventListener("message", async ({ data }) => {
    try {
      await load();
    } catch (error) {
      reportError(error);
      return;
    }
    try {
      postMessage(gif(data, (percent) => postMessage(percent)));
    } catch (error) {
      postMessage(String(error.message));
    }
  });
}
