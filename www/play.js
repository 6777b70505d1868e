// @ts-check
// Additions to the page under `make play`. Other builds leave them out.

/** @typedef {{ build: number, building: string[] }} Status */

const POLL_MS = 1000;

/** @type {Status | undefined} */
let known;

/** True while requests for the PNG and GIF renderer wait for its build. */
export const isRendererBeingBuilt = () => known?.building.includes("raster") ?? false;

/**
 * Follows the builds that tools/play/play-server.mjs reports. It polls, because a browser opens only six connections to a host:
 * with a stream for each tab, the sixth tab would not load.
 */
export async function followBuilds() {
  // Even a hidden tab must know which build it has loaded.
  if (!known || !document.hidden) await update();
  setTimeout(followBuilds, POLL_MS);
}

/** Reacts to the builds that have ended. Only a new build of the app itself reloads the page. */
async function update() {
  /** @type {Status} */
  let status;
  try {
    status = await (await fetch("changes")).json();
  } catch {
    // The server has been stopped, and may be started again.
    return;
  }

  if (known && status.build !== known.build) location.reload();
  if (known?.building.includes("cases") && !status.building.includes("cases")) reloadCasePictures();
  known = status;
}

/** Replaces the blank pictures that the home page's tiles get while the cases are being built. */
function reloadCasePictures() {
  for (const picture of document.querySelectorAll(".case-tiles img")) {
    picture.setAttribute("src", `${picture.getAttribute("src")}?built`);
  }
}
