// @ts-check
// Chooses the language of the first paint, as the program does later, and names the algorithm or lesson that is opening.

(() => {
  const query = new URLSearchParams(location.search);

  /** The language that the reader chose another day; an embed keeps nothing. */
  function kept() {
    try {
      return query.has("embed") ? null : localStorage.getItem("bivalent.language");
    } catch {
      return null;
    }
  }

  const asked = [query.get("lang"), kept(), ...navigator.languages];
  const ours = asked.map((name) => name?.slice(0, 2).toLowerCase()).find((name) => name === "en" || name === "zh");
  document.documentElement.lang = ours === "zh" ? "zh-Hans" : "en";
  document.documentElement.toggleAttribute("data-embed", query.has("embed") || location.pathname.endsWith("/embed.html"));
  const isElsewhere = ["lesson", "exercise", "algorithm", "tab", "embed"].some((name) => query.has(name));
  const isHome = !isElsewhere && !location.hash && !location.pathname.endsWith("/embed.html");
  document.documentElement.toggleAttribute("data-not-home", !isHome);

  const titles = new Map(Object.entries(JSON.parse(document.getElementById("titles")?.textContent ?? "{}")));
  const lesson = query.get("lesson");
  const algorithm = lesson ?? /^#v1\/([^?&]+)/.exec(location.hash)?.[1] ?? query.get("algorithm") ?? "";
  const title = (titles.get(`lesson=${lesson}`) ?? titles.get(algorithm))?.[ours === "zh" ? 1 : 0];
  if (isHome || !title) return;
  document.title = `${title} · Bivalent`;
  const name = () => document.getElementById("opening")?.replaceChildren(title);
  document.addEventListener("readystatechange", name, { once: true });
})();
