// @ts-check
// Chooses the language and theme of the first paint, as the program does later, and names the algorithm or lesson that is
// opening. On the home page, it records a click that comes before the program.

(() => {
  const query = new URLSearchParams(location.search);
  const isEmbed = document.documentElement.hasAttribute("data-embed");

  /**
   * Returns a preference that the reader chose another day; an embed keeps nothing.
   * @param {string} key
   */
  function kept(key) {
    try {
      return isEmbed ? null : localStorage.getItem(key);
    } catch {
      return null;
    }
  }

  const asked = [query.get("lang"), kept("bivalent.language"), ...navigator.languages];
  const ours = asked.map((name) => name?.slice(0, 2).toLowerCase()).find((name) => name === "en" || name === "zh");
  document.documentElement.lang = ours === "zh" ? "zh-Hans" : "en";
  const isElsewhere = ["lesson", "exercise", "algorithm", "tab", "embed"].some((name) => query.has(name));
  const isHome = !isElsewhere && !location.hash && !isEmbed;
  document.documentElement.toggleAttribute("data-not-home", !isHome);
  const theme = kept("bivalent.theme");
  if (theme) document.documentElement.dataset.theme = theme;

  /** Starts to download the opening animation. As a lazy image, it would wait for the style sheet and the first layout. */
  function fetchOpening() {
    const isDark = theme === "dark" || (theme !== "light" && matchMedia("(prefers-color-scheme: dark)").matches);
    const image = `#skeleton picture[lang="${document.documentElement.lang}"] .${isDark ? "dark" : "light"}`;
    document.querySelector(image)?.setAttribute("loading", "eager");
  }
  if (isHome) document.addEventListener("readystatechange", fetchOpening, { once: true });

  // The program reads the class and opens the first challenge. The listener is on the document because the card does not
  // exist yet, and because the program replaces it with a copy while the engine loads.
  document.addEventListener("click", ({ target }) => {
    if (target instanceof Element && target.closest("#skeleton .puzzle")) document.documentElement.classList.add("has-clicked");
  });

  // The program keeps the language that the address asks for, but a link that is followed before it has loaded would not.
  document.addEventListener("click", ({ target }) => {
    const link = target instanceof Element ? target.closest('#skeleton a[href^="?"]') : null;
    const language = query.get("lang");
    if (!(link instanceof HTMLAnchorElement) || !language) return;

    const address = new URL(link.href);
    address.searchParams.set("lang", language);
    link.setAttribute("href", address.search);
  });

  const titles = new Map(Object.entries(JSON.parse(document.getElementById("titles")?.textContent ?? "{}")));
  const lesson = query.get("lesson");
  const algorithm = lesson ?? /^#v1\/([^?&]+)/.exec(location.hash)?.[1] ?? query.get("algorithm") ?? "";
  const title = (titles.get(`lesson=${lesson}`) ?? titles.get(algorithm))?.[ours === "zh" ? 1 : 0];
  if (isHome || !title) return;
  document.title = `${title} · Bivalent`;
  const name = () => document.getElementById("opening")?.replaceChildren(title);
  document.addEventListener("readystatechange", name, { once: true });
})();
