// A static server for dist/, for `make play` and for the browser tests.  It answers this machine
// only, sends the page's own security policy as a header (so that workers are held to it too, which
// a <meta> does not do), and can serve below any path to show that the page does not care.
//
//   node tools/serve.mjs [--root dist] [--port 8080] [--base /]

import { createReadStream } from "node:fs";
import { readFile, realpath, stat } from "node:fs/promises";
import { createServer } from "node:http";
import { extname, join, resolve, sep } from "node:path";
import { parseArgs } from "node:util";

export const types = {
  ".css": "text/css; charset=utf-8",
  ".gif": "image/gif",
  ".html": "text/html; charset=utf-8",
  ".ico": "image/x-icon",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/markdown; charset=utf-8",
  ".mjs": "text/javascript; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

/**
 * Serves `root` at 127.0.0.1, which the address calls `host`; port 0 takes any free one. Gives { url, close }.
 *
 * `changes` answers those who want to hear of a new build. For tests, `heard` is told the path of each request,
 * and `spoil` may say that a file is "missing", "truncated" or of the "previous" version; with `revalidate`
 * browsers have to ask for every file again, as they do once a host's cache time is over. `known` are the types that
 * the host knows, by the ends of names. With `dropsHtml` it redirects NAME.html to NAME, as some hosts do.
 *
 * `mounts` maps a prefix such as "post/" to a folder with further files. `standIn` may answer a request for a file that is
 * in none of the folders, and then returns true.
 */
export async function serve({ root, host = "127.0.0.1", port = 0, base = "/", heard = () => {}, spoil = () => null, revalidate = false, dropsHtml = false, changes = /** @type {Function | null} */ (null), known = types, mounts = {}, standIn = /** @type {Function} */ (() => false) }) {
  const folder = await realpath(resolve(root));
  const policyOf = async (page) =>
    /http-equiv="Content-Security-Policy"\s+content="([^"]+)"/.exec(await readFile(page, "utf8").catch(() => ""))?.[1];
  // Every answer bears the policy of the page that is served; another page has one of its own.
  const usual = await policyOf(join(folder, "index.html"));

  async function find(path) {
    if (!path?.startsWith(base)) return null;
    const name = path.slice(base.length);
    const found = await fileIn(folder, name);
    const prefix = Object.keys(mounts).find((prefix) => name.startsWith(prefix));
    if (found || !prefix) return found;
    return fileIn(await realpath(mounts[prefix]), name.slice(prefix.length));
  }

  const server = createServer(async (request, response) => {
    const headers = { "X-Content-Type-Options": "nosniff" };
    const asked = pathOf(request.url);
    heard(asked);
    if (usual) headers["Content-Security-Policy"] = usual;
    if (request.method !== "GET" && request.method !== "HEAD") {
      return response.writeHead(405, headers).end();
    }
    if (asked === `${base}changes`) {
      return changes ? changes(response) : response.writeHead(204, headers).end();
    }
    let path = await find(asked).catch(() => null);
    if (dropsHtml && path && asked.endsWith(".html")) {
      return response.writeHead(308, { Location: request.url.replace(/(index)?\.html(?=\?|$)/, "") }).end();
    }
    if (dropsHtml) path ??= await find(`${asked}.html`).catch(() => null);
    if (!path && asked) {
      if (await standIn(asked, response)) return;
      // `standIn` may have waited for the file.
      path = await find(asked).catch(() => null);
    }
    const fault = await spoil(asked);
    if (!path || fault === "missing") return response.writeHead(404, headers).end("not found\n");
    if (extname(path) === ".html") {
      const own = await policyOf(path);
      if (own) headers["Content-Security-Policy"] = own;
      else delete headers["Content-Security-Policy"];
    }
    headers["Content-Type"] = known[extname(path)] ?? "application/octet-stream";
    headers["Content-Length"] = (await stat(path)).size;
    // A name with a hash always means the same bytes; the page itself must always be asked for.
    const named = /-([0-9A-Z]{8}|[0-9a-f]{16})\.[a-z0-9]+$/.test(path);
    headers["Cache-Control"] = revalidate ? "no-cache" : named ? "max-age=31536000, immutable" : "no-store";
    if (fault) {
      const bytes = spoiled(await readFile(path), fault);
      return response.writeHead(200, { ...headers, "Content-Length": bytes.length }).end(bytes);
    }
    response.writeHead(200, headers);
    if (request.method === "HEAD") return response.end();
    createReadStream(path)
      .on("error", () => response.destroy())
      .pipe(response);
  });

  await new Promise((done, failed) => {
    server.once("error", failed);
    server.listen(port, "127.0.0.1", done);
  });
  return {
    url: `http://${host}:${server.address().port}${base}`,
    close: () => {
      server.closeAllConnections();
      return new Promise((done) => server.close(done));
    },
  };
}

/** What arrives of a file that is not as it should be. */
function spoiled(bytes, fault) {
  if (fault === "truncated") return bytes.subarray(0, bytes.length >> 1);
  // The files of another version have other names, and other contents under the same one.
  const text = bytes.toString("latin1").replace(/-[0-9A-Z]{8}\.(js|css|wasm)/g, "-00000000.$1");
  return Buffer.from(`${text}\n`, "latin1");
}

/** The path that a request asks for; nothing if it makes no address. */
function pathOf(url) {
  try {
    return decodeURIComponent(new URL(url, "http://localhost").pathname);
  } catch {
    return null;
  }
}

/**
 * Returns the file that `name` means in `folder`, or null.
 * @param {string} folder a path without symbolic links
 * @param {string} name
 */
async function fileIn(folder, name) {
  let path = join(folder, name);
  if (await isFolder(path)) path = join(path, "index.html");
  // The real path is what counts: neither `..` nor a link may lead out of the folder.
  const real = await realpath(path).catch(() => null);
  return real?.startsWith(folder + sep) && (await stat(real)).isFile() ? real : null;
}

async function isFolder(path) {
  return stat(path).then((found) => found.isDirectory(), () => false);
}

/**
 * Starts a server on the port `first` or, if that is taken, on one of the next.
 * @template Server
 * @param {number} first
 * @param {(port: number) => Promise<Server>} start
 */
export async function onFreePort(first, start) {
  for (let port = first; ; port += 1) {
    try {
      return await start(port);
    } catch (error) {
      if (error.code !== "EADDRINUSE" || port >= first + 50) throw error;
    }
  }
}

async function main() {
  const { values } = parseArgs({
    options: {
      root: { type: "string", default: "dist" },
      port: { type: "string", default: "8080" },
      base: { type: "string", default: "/" },
    },
  });
  const { url } = await onFreePort(Number(values.port), (port) => serve({ root: values.root, base: values.base, port }));
  console.log(`Bivalent is at ${url}  (Ctrl+C stops it)`);
}

if (import.meta.main) await main();
