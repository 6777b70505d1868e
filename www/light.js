// @ts-check
// Chooses between the light program, which shows only plain runs of built-in protocols, and the full one.
// See src/page/components/full_only.rs.

/** The name of a window that needs the full program. Unlike storage, it is available in every frame. */
export const FULL_PROGRAM = "bivalent-full";

/** A reload would lose a script's next call, so it waits until scripts have been quiet for this long. */
const QUIET_MS = 500;

/** The links whose figure shows the FLP game by default (`FigureView::default_for`). */
const FLP_GAME = /[?&]name=undecided(&|$)/;

/**
 * Tells whether the light program can show a link. A wrong guess only costs a reload.
 * @param {string} link The link's text, unpacked.
 * @param {string | undefined} engine The small engine that opens it.
 * @param {boolean} isEmbed
 */
export function isLightEnough(link, engine, isEmbed) {
  if (!engine || engine === "overlays" || /[?&]ask=/.test(link)) return false;
  const view = /[?&]fig-view=(\w*)/.exec(link)?.[1];
  return !isEmbed || (view ? ["stage", "diagram", "logs"].includes(view) : !FLP_GAME.test(link));
}

let timer = 0;

/**
 * Reloads the page with the full program.
 * @param {(() => Promise<string>) | null} currentUrl Returns the URL to open then. Without it, the address stays.
 * @param {() => number} lastScriptCall
 */
export function reloadWithFullProgram(currentUrl, lastScriptCall) {
  timer ||= window.setInterval(async () => {
    if (performance.now() - lastScriptCall() < QUIET_MS) return;
    clearInterval(timer);
    window.name = FULL_PROGRAM;
    if (currentUrl) history.replaceState(history.state, "", new URL(await currentUrl()).hash);
    location.reload();
  }, 50);
}
