// @ts-check
// The server of `make play`. It serves the app at once, and the other parts of the site as they are built.
// www/play.js polls its status.

import { EventEmitter, once } from "node:events";
import { watch } from "node:fs";
import { extname } from "node:path";
import { serve } from "../serve.mjs";

/** @import { ServerResponse } from "node:http" */

/** The parts that are built after the app, by their folder. The app has all of `lessons/` but the fault-tolerance table. */
export const PARTS = {
  post: { en: "The sample post", zh: "示例文章" },
  manual: { en: "The manual", zh: "手册" },
  cases: { en: "This page of the cases", zh: "这个案例页面" },
  lessons: { en: "The fault-tolerance table", zh: "容错表" },
  raster: { en: "The PNG and GIF renderer", zh: "PNG 和 GIF 的渲染器" },
};

/** @typedef {keyof typeof PARTS} Part */

const RETRY_SECONDS = 3;
/** The time in which Trunk moves the other files of a build into place. */
const SETTLE_MS = 300;
const BLANK_PICTURE = '<svg xmlns="http://www.w3.org/2000/svg"/>';

/**
 * Returns the page that stands in for one of `part`. While that is being built, it reloads itself.
 * @param {Part} part
 * @param {boolean} hasFailed
 */
function placeholder(part, hasFailed) {
  const { en, zh } = PARTS[part];
  const [title, english, chinese] = hasFailed
    ? [`${en} could not be built`, "The terminal that runs <code>make play</code> shows the error.", `${zh}构建失败，错误信息见运行 <code>make play</code> 的终端。`]
    : [`${en} is being built`, "It will appear here when it is ready. The first time, that takes some minutes.", `${zh}正在构建，完成后会自动显示。首次构建需要几分钟。`];
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
${hasFailed ? "" : `<meta http-equiv="refresh" content="${RETRY_SECONDS}">`}
<title>${title} · Bivalent</title>
<main>
<h1>${title}</h1>
<p>${english}</p>
<p lang="zh-Hans">${chinese}</p>
<p><a href="/">Back to the app · <span lang="zh-Hans">返回应用</span></a></p>
</main>
</html>
`;
}

/**
 * Serves the app in `root`, and each part from its folder below `built`.
 * Returns the server's `url` and `close`, and `finish`, which reports that a part's build has ended.
 * @param {{ root: string, built: string, port?: number, onRebuild?: () => void }} options
 */
export async function servePlay({ root, built, port = 0, onRebuild = () => {} }) {
  /** @type {Map<string, "building" | "ready" | "failed">} */
  const states = new Map(Object.keys(PARTS).map((part) => [part, "building"]));
  const finished = new EventEmitter().setMaxListeners(0);
  /** Identifies the app's build, also across restarts of the server. */
  let build = Date.now();

  /** @param {ServerResponse} response */
  function changes(response) {
    const building = [...states.keys()].filter((part) => states.get(part) === "building");
    response.writeHead(200, { "Content-Type": "application/json", "Cache-Control": "no-store" });
    response.end(JSON.stringify({ build, building }));
  }

  /**
   * Answers a request for a file that does not exist yet. Returns false if it is to be looked up once more.
   * @param {string} path
   * @param {ServerResponse} response
   */
  async function standIn(path, response) {
    const part = /** @type {Part} */ (path.split("/")[1]);
    const state = states.get(part);
    if (state === undefined || state === "ready") return false;

    if (part === "raster") {
      // The export goes on by itself when the renderer arrives.
      if (state === "building") await once(finished, part);
      return false;
    }

    if (part === "lessons") {
      // The app asks for an algorithm's name as a lesson, and expects a 404.
      const isTable = /^\/lessons\/(tolerance|thumbnails)\./.test(path);
      // The app shows that the table is loading for as long as it waits.
      if (isTable && state === "building") await once(finished, part);
      return false;
    }

    const headers = { "Cache-Control": "no-store", "Content-Security-Policy": "default-src 'none'" };
    if (extname(path) === ".svg") {
      response.writeHead(200, { ...headers, "Content-Type": "image/svg+xml" }).end(BLANK_PICTURE);
    } else {
      const hasFailed = state === "failed";
      response.writeHead(hasFailed ? 500 : 202, { ...headers, "Content-Type": "text/html; charset=utf-8" });
      response.end(placeholder(part, hasFailed));
    }
    return true;
  }

  const mounts = Object.fromEntries(Object.keys(PARTS).map((part) => [`${part}/`, `${built}/${part}`]));
  const server = await serve({ root, port, changes, mounts, standIn });

  /** @type {NodeJS.Timeout | undefined} */
  let timer;
  const watcher = watch(root, (_, name) => {
    if (name !== "index.html") return;
    clearTimeout(timer);
    timer = setTimeout(() => {
      onRebuild();
      build += 1;
    }, SETTLE_MS);
  });

  return {
    url: server.url,
    close() {
      watcher.close();
      return server.close();
    },
    /**
     * @param {Part} part
     * @param {boolean} hasSucceeded
     */
    finish(part, hasSucceeded) {
      states.set(part, hasSucceeded ? "ready" : "failed");
      finished.emit(part);
    },
  };
}
