// @ts-check
// Keeps the chosen fix in the address of a case's page, and shows its objection and its real code.

(() => {
  // A shared run or text names its case's page, so that chat programs show that preview.
  const isShared = location.hash.startsWith("#v1") || new URLSearchParams(location.search).has("begin");
  if (isShared) return location.replace(`../${location.search}${location.hash}`);

  /** @param {string} selector */
  const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

  const figure = find("bivalent-run");
  // Both links lead to the case's text in the app.
  const links = /** @type {HTMLAnchorElement[]} */ (["#edit", ".top-share"].map(find));
  const translation = /** @type {HTMLAnchorElement} */ (find("header a[hreflang]"));
  const fixes = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-fix]")]);
  const text = links[0].hash.replace(/&$/, "");

  /**
   * Shows a fix, counted from 1, or the original (0).
   * @param {number} number
   */
  function show(number) {
    const name = fixes[number - 1]?.dataset.fix;
    fixes.forEach((fix, index) => (fix.hidden = index + 1 !== number));
    figure.setAttribute("what-if", String(number));
    for (const link of links) link.hash = name ? `${text}&fix=${name}` : `${text}&`;
    translation.hash = name ?? "";
    history.replaceState(null, "", name ? `#${name}` : location.pathname + location.search);
  }

  function showAddressed() {
    const number = fixes.findIndex((fix) => `#${fix.dataset.fix}` === location.hash) + 1;
    // The figure then shows the fix, so a reader who arrives here has not seen the failure's title.
    if (number > 0) find("h1").textContent = figure.getAttribute("label");
    show(number);
  }

  figure.addEventListener("what-if", (event) => show(/** @type {CustomEvent} */ (event).detail.number));
  addEventListener("hashchange", showAddressed);
  showAddressed();
})();
