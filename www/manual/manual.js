// @ts-check
// Additions to mdBook's theme: this copy's address in the recipes, the app's theme, keyboard access, and a search in two languages.

(() => {
  const PLACEHOLDER = "https://bivalent.example";
  /** The length of a search result's excerpt on each side of the match, in characters. */
  const CONTEXT = 40;

  const app = new URL("..", /** @type {HTMLScriptElement} */ (document.currentScript).src);
  for (const block of document.querySelectorAll("pre")) {
    const texts = document.createTreeWalker(block, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const text = /** @type {Text} */ (texts.currentNode);
      text.data = text.data.replaceAll(`${PLACEHOLDER}/`, () => app.href).replaceAll(PLACEHOLDER, app.origin);
    }
  }

  // mdBook colours code by its own theme, which only its hidden menu can set.
  const root = document.documentElement;
  function followTheme() {
    const name = { light: "light", dark: "navy" }[root.dataset.theme ?? ""] ?? "default_theme";
    document.getElementById(`mdbook-theme-${name}`)?.click();
  }
  new MutationObserver(followTheme).observe(root, { attributeFilter: ["data-theme"] });
  followTheme();

  // Wide tables and examples scroll, which must be possible without a pointer.
  for (const element of document.querySelectorAll(".table-wrapper, pre > code")) element.setAttribute("tabindex", "0");

  const toggle = /** @type {HTMLElement} */ (document.getElementById("mdbook-sidebar-toggle"));
  toggle.setAttribute("role", "button");
  toggle.tabIndex = 0;
  toggle.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    toggle.click();
  });

  /** @typedef {{ id: string, title: string, body: string }} Section */
  /** @typedef {{ ref: string, doc: Section }} Result */

  /**
   * Scans the sections' texts for a Chinese query, because mdBook indexes only Latin words.
   * @param {Section[]} sections
   * @param {string} query
   * @returns {Result[]}
   */
  function scan(sections, query) {
    const terms = query.toLowerCase().split(/\s+/);
    const matches = (/** @type {string} */ text) => terms.every((term) => text.toLowerCase().includes(term));
    return sections
      .filter(({ title, body }) => matches(`${title} ${body}`))
      .sort((a, b) => Number(matches(b.title)) - Number(matches(a.title)))
      .map((section) => {
        const start = Math.max(section.body.toLowerCase().indexOf(terms[0]) - CONTEXT, 0);
        return { ref: section.id, doc: { ...section, body: section.body.slice(start, start + 2 * CONTEXT) } };
      });
  }

  const mdbook = /** @type {any} */ (globalThis);

  /** @param {Result} result */
  const isInPageLanguage = ({ ref }) => mdbook.search.doc_urls[ref].startsWith("zh-Hans/") === (root.lang === "zh-Hans");

  const index = mdbook.elasticlunr.Index.prototype;
  const searchWords = index.search;
  index.search = function (/** @type {string} */ query, /** @type {object} */ options) {
    const isChinese = /\p{Script=Han}/u.test(query);
    /** @type {Result[]} */
    const results = isChinese ? scan(Object.values(this.documentStore.docs), query) : searchWords.call(this, query, options);

    // Both languages share one index. The sort is stable, so each language keeps its ranking.
    return results.sort((a, b) => Number(isInPageLanguage(b)) - Number(isInPageLanguage(a)));
  };

  // mdBook searches when a key is released, but input methods and pasting need no key.
  const field = document.getElementById("mdbook-searchbar");
  field?.addEventListener("input", () => field.dispatchEvent(new Event("keyup")));
})();
