// @ts-check
// Applies the theme on the cases' pages, the post and the manual, and operates their header (tools/site/header.mjs).
// It runs before the first paint, so it listens on the document for elements that do not exist yet.

(() => {
  const THEMES = ["system", "light", "dark"];
  const root = document.documentElement;

  /**
   * Stores a preference that the app shares.
   * @param {string} key
   * @param {string} value
   */
  function save(key, value) {
    try {
      localStorage.setItem(key, value);
    } catch {
      // Storage is blocked, so the choice applies only to this page.
    }
  }

  function savedTheme() {
    try {
      return THEMES.find((name) => name === localStorage.getItem("bivalent.theme")) ?? "system";
    } catch {
      return "system";
    }
  }

  /** @param {string} theme */
  function showTheme(theme) {
    root.dataset.theme = theme;
    const button = document.getElementById("top-theme");
    button?.querySelector("span")?.replaceChildren(button.dataset[theme] ?? "");
  }

  function nextTheme() {
    const theme = THEMES[(THEMES.indexOf(root.dataset.theme ?? "") + 1) % THEMES.length];
    save("bivalent.theme", theme);
    showTheme(theme);
  }

  /** Returns the button of the open menu. */
  const opener = () => /** @type {HTMLElement | null} */ (document.querySelector('.top [aria-expanded="true"]'));

  /** @param {Element} button */
  function openMenu(button) {
    button.setAttribute("aria-expanded", "true");

    /** @type {HTMLElement[]} */
    const rows = Array.from(button.parentElement?.querySelectorAll(".popover :is(a, button)") ?? []);
    // The tabs are in the menu only on a phone.
    rows.find((row) => row.offsetParent)?.focus();
  }

  function closeMenu() {
    opener()?.setAttribute("aria-expanded", "false");
  }

  /** Closes the open menu, and returns the focus to its button. */
  function leaveMenu() {
    opener()?.focus();
    closeMenu();
  }

  document.addEventListener("click", ({ target }) => {
    const control = target instanceof Element && target.closest(".top :is(a, button, .popover-backdrop)");
    if (!control) return;

    if (control.matches('.popover-backdrop, [aria-expanded="true"]')) leaveMenu();
    else if (control.matches("[aria-haspopup]")) openMenu(control);
    else if (control.matches("#top-theme")) nextTheme();
    else if (control.matches("[hreflang]")) save("bivalent.language", control.getAttribute("hreflang") ?? "");
  });

  // A click that slips follows a tab or a tile, as in the app (boot.js). Links in the text can still be dragged.
  document.addEventListener("dragstart", (event) => {
    const isControl = event.target instanceof Element && event.target.closest(":is(.top, .case-tiles, nav) a, a.button");
    if (isControl) event.preventDefault();
  });

  document.addEventListener("keydown", ({ key }) => {
    if (key === "Escape") leaveMenu();
  });

  document.addEventListener("focusin", ({ target }) => {
    const isInMenu = target instanceof Node && opener()?.parentElement?.contains(target);
    if (!isInMenu) closeMenu();
  });

  // A figure's frame takes the focus without a `focusin` here.
  addEventListener("blur", () => {
    if (document.hasFocus()) closeMenu();
  });

  // Back restores a page as it was left, but the theme may have changed since.
  addEventListener("pageshow", ({ persisted }) => {
    if (!persisted) return;
    closeMenu();
    showTheme(savedTheme());
  });

  showTheme(savedTheme());
  document.addEventListener("DOMContentLoaded", () => showTheme(savedTheme()));
})();
