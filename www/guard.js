// Says what is wrong when the page cannot start, or has panicked. It is a plain script of its own, so that it works where
// the module that starts the page does not: because that did not load, or because the page stands in a
// frame that may load no modules.

(() => {
  const panel = document.getElementById("failure");
  // bivalent.html loads nothing from a host, and so needs no origin either.
  const isSingleFile = document.documentElement.hasAttribute("data-single-file");

  /** Shows one sentence on the cause, and a way to try again that keeps the run. */
  function show(cause, details) {
    if (!panel.hidden) return;
    document.getElementById("skeleton")?.remove();
    for (const words of panel.querySelectorAll("[data-cause]")) words.hidden = words.dataset.cause !== cause;
    document.getElementById("failure-start").hidden = cause === "panic";
    document.getElementById("failure-details").textContent = details;
    document.getElementById("failure-again").hidden = cause === "sandbox";
    document.getElementById("failure-open").href = location.href;
    panel.hidden = false;
    // The page around an embed shows its picture instead.
    const message = panel.querySelector("[data-cause]:not([hidden]) p")?.textContent;
    if (parent !== window) parent.postMessage({ bivalent: 1, event: "failed", detail: { message } }, "*");
  }

  /** Finds out why a file did not load. Asking for it anew also replaces a damaged copy in the cache. */
  async function causeOf(address) {
    if (isSingleFile) return "damaged";
    if (!navigator.onLine) return "connection";
    try {
      const { ok } = await fetch(address, { cache: "reload" });
      return ok ? "damaged" : "missing";
    } catch {
      return "connection";
    }
  }

  async function fail(address, error) {
    console.warn(String(address), error);
    const details = [address, error?.message ?? error].filter(Boolean).join("\n");
    show(await causeOf(address), details);
  }

  /**
   * Replaces the app, which no longer responds after a panic.
   * @param {string} message
   */
  function panic(message) {
    // A modal dialog would keep the panel from being clicked, even while the app is hidden.
    for (const dialog of document.querySelectorAll("dialog[open]")) dialog.remove();
    show("panic", `${location.href}\n${message}`);
    document.getElementById("failure-again").focus();
  }

  globalThis.bivalentGuard = Object.freeze({ fail, panic });
  // The page around an embed gives up on a frame that has loaded and stays silent.
  if (parent !== window) parent.postMessage({ bivalent: 1, event: "progress", detail: 0 }, "*");
  // Embeds had the page's own address before they had a program of their own.
  const isOldEmbed = new URLSearchParams(location.search).has("embed") && !document.documentElement.hasAttribute("data-embed");
  if (isOldEmbed && !isSingleFile) {
    location.replace(`embed.html${location.search}${location.hash}`);
  }
  document.getElementById("failure-again").addEventListener("click", () => location.reload());

  // A script or a style sheet that does not load tells only its own element, on the way down.
  addEventListener(
    "error",
    ({ target, filename, message }) => {
      if (target instanceof HTMLScriptElement) fail(target.src);
      else if (target instanceof HTMLLinkElement && target.rel === "stylesheet") fail(target.href);
      else if (filename && !globalThis.bivalentPage) fail(filename, message);
    },
    true,
  );
  // One may have failed before this script ran. WebKit runs deferred scripts while style sheets still load.
  addEventListener("load", () => {
    for (const link of document.querySelectorAll("link[rel=stylesheet]")) {
      if (!link.sheet) fail(link.href);
    }
  });

  if (self.origin === "null" && !isSingleFile) show("sandbox", "");
  else if (typeof WebAssembly !== "object") show("unsupported", "");
})();
