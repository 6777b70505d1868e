// @ts-check
// Takes a player's file apart, for pages whose content security policy forbids its inline script.

/** @param {string} page the text of the file */
export function readPlayerFile(page) {
  /** @param {RegExp} pattern */
  const part = (pattern) => pattern.exec(page)?.[1] ?? "";
  return {
    language: part(/<html lang="([\w-]+)"/),
    styles: part(/<style[^>]*>([^]*?)<\/style>/),
    heights: { wide: Number(part(/data-height="(\d+)"/)), narrow: Number(part(/data-narrow-height="(\d+)"/)) },
    figure: /** @type {RecordedFigure} */ (JSON.parse(part(/ id="figure">([^<]*)</))),
  };
}

/**
 * Returns the element that `createPlayer` fills.
 * @param {number} headingLevel
 */
export function createMain(headingLevel) {
  const heading = fill(document.createElement("h1"), { "aria-level": `${headingLevel}` });
  const header = fill(document.createElement("header"), {}, [heading, document.createElement("p")]);
  return fill(document.createElement("main"), {}, [header]);
}
