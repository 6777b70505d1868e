// @ts-check
// Keeps the chosen fix in the address of a case's page, shows its objection and its real code, and copies the case.

(() => {
  // A shared run or text names its case's page, so that chat programs show that preview.
  if (location.hash.startsWith("#v1")) return location.replace(`../${location.search}${location.hash}`);

  /** @param {string} selector */
  const find = (selector) => /** @type {HTMLElement} */ (document.querySelector(selector));

  const [figure, result, copyLink, copyMarkdown] = ["bivalent-run", ".copy-result", "#copy-link", "#copy-markdown"].map(find);
  const edit = /** @type {HTMLAnchorElement} */ (find("#edit"));
  const translation = /** @type {HTMLAnchorElement} */ (find("header a[hreflang]"));
  const fixes = /** @type {HTMLElement[]} */ ([...document.querySelectorAll("[data-fix]")]);
  const editor = edit.href.replace(/&$/, "");

  /**
   * Shows a fix, counted from 1, or the original (0).
   * @param {number} number
   */
  function show(number) {
    const name = fixes[number - 1]?.dataset.fix;
    fixes.forEach((fix, index) => (fix.hidden = index + 1 !== number));
    figure.setAttribute("what-if", String(number));
    copyLink.textContent = (name ? copyLink.dataset.oneFix : copyLink.dataset.case) ?? "";
    edit.href = name ? `${editor}&fix=${name}` : `${editor}&`;
    translation.hash = name ?? "";
    history.replaceState(null, "", name ? `#${name}` : location.pathname + location.search);
  }

  const showAddressed = () => show(fixes.findIndex((fix) => `#${fix.dataset.fix}` === location.hash) + 1);

  /** @param {string} text */
  async function copy(text) {
    const field = /** @type {HTMLTextAreaElement} */ (result.querySelector("textarea"));
    const status = find(".copy-result [role=status]");
    try {
      await navigator.clipboard.writeText(text);
      [field.hidden, status.textContent] = [true, result.dataset.copied ?? ""];
    } catch {
      // A page without HTTPS has no clipboard.
      [field.hidden, field.value, status.textContent] = [false, text, result.dataset.blocked ?? ""];
      field.select();
    }
  }

  figure.addEventListener("what-if", (event) => show(/** @type {CustomEvent} */ (event).detail.number));
  copyLink.addEventListener("click", () => copy(location.href));
  copyMarkdown.addEventListener("click", () => copy(copyMarkdown.dataset.text ?? ""));
  addEventListener("hashchange", showAddressed);
  showAddressed();
})();
