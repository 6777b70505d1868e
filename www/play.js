// @ts-check
// Additions to the page under `make play`. Other builds leave them out.

/** Reloads the page when tools/serve.mjs reports a new build. */
export function reloadOnChange() {
  new EventSource("changes").addEventListener("message", () => location.reload());
}

/** Shows a notice while the lessons are still being built. Their arrival counts as a new build. */
export async function announceMissingLessons() {
  const { ok } = await fetch("lessons/catalog.en.bin", { method: "HEAD" });
  if (ok) return;
  const notice = document.createElement("p");
  notice.role = "status";
  notice.textContent = document.documentElement.lang.startsWith("zh")
    ? "课程和练习仍在构建中，完成后页面会自动刷新。"
    : "Lessons and exercises are still being built. The page reloads when they are ready.";
  // Set through the CSSOM: the content security policy forbids style attributes.
  Object.assign(notice.style, {
    position: "fixed",
    inset: "0 0 auto",
    zIndex: "1000",
    width: "fit-content",
    margin: "0 auto",
    padding: "0 0.75em",
    fontSize: "0.75rem",
    lineHeight: "1.1",
    color: "var(--paper)",
    background: "var(--ink)",
    pointerEvents: "none",
  });
  document.body.append(notice);
}
