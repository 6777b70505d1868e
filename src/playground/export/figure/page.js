// @ts-check
// Runs the player in a page of its own. Inside <bivalent-run>, it exchanges messages with the element.

/** @param {RecordedFigure} figure */
// oxlint-disable-next-line no-unused-vars
function startPlayer(figure) {
  /** @type {(event: string, detail?: unknown) => void} */
  const tell = (event, detail) => {
    if (parent !== window) parent.postMessage({ bivalent: 1, event, detail }, "*");
  };
  // A generator's theme would hide the player. If it stays silent, the element keeps the poster.
  const [main, ...others] = document.querySelectorAll("main");
  if (main.parentElement !== document.body || others.length > 0) {
    throw new Error("this player was wrapped in a theme: the site must copy its folder unchanged (in Hexo, set skip_render)");
  }

  const started = createPlayer(main, figure, tell);
  const { calls, slider } = started;

  // A slide deck around the figure keeps its keys. The slider keeps the arrows.
  addEventListener("keydown", (press) => {
    if (press.altKey || press.ctrlKey || press.metaKey) return;
    const isPage = press.key.startsWith("Page");
    if (!isPage && (!press.key.startsWith("Arrow") || press.target === slider)) return;
    if (press.target === slider) press.preventDefault();
    tell("key", { key: press.key, keyCode: press.keyCode, shiftKey: press.shiftKey });
  });

  /** @type {(name: string, argument: any) => void} */
  function call(name, argument) {
    if (name === "settings") document.documentElement.classList.toggle("dark", argument.theme === "dark");
    calls[name](argument);
  }
  addEventListener("message", ({ data, source }) => {
    if (source !== parent || data?.bivalent !== 1 || !Object.hasOwn(calls, data.call)) return;
    call(data.call, data.argument);
    if (data.id) tell("answer", { id: data.id, position: started.position() });
  });

  call("settings", { theme: matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light", readonly: true });
  tell("ready", { isRun: figure.isRun, step: started.position().step, canAnswer: true });
  return started;
}
