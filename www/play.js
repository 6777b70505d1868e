// @ts-check
// Additions to the page under `make play`. Other builds leave them out.

let isRendererPending = false;

/** True while requests for the PNG and GIF renderer wait for its build. */
export const isRendererBeingBuilt = () => isRendererPending;

/** Follows the builds that tools/play-server.mjs reports. Only a new build of the app itself reloads the page. */
export function followBuilds() {
  new EventSource("changes").addEventListener("message", ({ data }) => {
    if (data === "app") location.reload();
    if (data === "cases") reloadCasePictures();
    if (data === "raster-pending") isRendererPending = true;
    if (data === "raster") isRendererPending = false;
  });
}

/** Replaces the blank pictures that the home page's tiles get while the cases are being built. */
function reloadCasePictures() {
  for (const picture of document.querySelectorAll(".case-tiles img")) {
    picture.setAttribute("src", `${picture.getAttribute("src")}?built`);
  }
}
