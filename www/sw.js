// The service worker: after the first visit the page works without a network, and every visit is of one
// version as a whole. A new version is downloaded beside the old one and waits until the reader lets it
// in, or until no page of the old one is open.

// The build says which version this is, and which files belong to it, each with its checksum.
const { version, files } = BUILD;

const PREFIX = "bivalent";
// Several copies of the page may share an origin, and so this storage.
const CACHE = `${PREFIX} ${version} ${registration.scope}`;

addEventListener("install", (event) => event.waitUntil(install()));
addEventListener("activate", (event) => event.waitUntil(activate()));

addEventListener("message", ({ data }) => {
  if (data === "let in") skipWaiting();
});

/** Keeps all files of this version or, if one is missing or of another version, none. */
async function install() {
  const cache = await caches.open(CACHE);
  await cache.addAll(
    files.map(([file, integrity]) => new Request(file, { integrity, cache: "no-cache" })),
  );
}

/** The caches of this copy of the page: those that hold it. */
async function oldVersions() {
  const names = (await caches.keys()).filter((name) => name.startsWith(PREFIX) && name !== CACHE);
  const isOurs = async (name) => Boolean(await (await caches.open(name)).match(registration.scope));
  const ours = await Promise.all(names.map(isOurs));
  return names.filter((_, place) => ours[place]);
}

async function activate() {
  // The page of the first visit may still need the full engine, also without a network.
  await clients.claim();
  await Promise.all((await oldVersions()).map((name) => caches.delete(name)));
}

addEventListener("fetch", (event) => {
  const { request } = event;
  const here = new URL(registration.scope);
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== here.origin) return;
  // What the page shows stands in its query and fragment: it is one file.
  const isPage = url.pathname === here.pathname || url.pathname === `${here.pathname}index.html`;
  const response = answer(isPage ? here.href : request, request);
  event.respondWith(request.destination === "document" ? response.catch(() => withoutNetwork(request)) : response);
});

/**
 * Answers a request for a page that is not kept, such as a case, the post or the manual.
 * @param {Request} request
 * @returns {Promise<Response>}
 */
async function withoutNetwork(request) {
  // A shared run or text only passes through a preview's or a case's page. The browser keeps the fragment.
  const { pathname, search, searchParams, hash } = new URL(request.url);
  const isShared = hash.startsWith("#v1") || searchParams.has("begin") || pathname.split("/").at(-2) === "previews";
  if (isShared) return Response.redirect(registration.scope + search);

  // The notice stays at the requested address, so that a reload leads to the page. Its own addresses are relative to its folder.
  const notice = await (await answer("cases/offline.html", request)).text();
  const folder = new URL("cases/", registration.scope).pathname;
  const html = notice.replace(/ (href|src)="(?!\w+:)/g, (attribute) => attribute + folder);
  return new Response(html, { headers: { "Content-Type": "text/html; charset=utf-8" } });
}

async function answer(key, request) {
  const cache = await caches.open(CACHE);
  return (await cache.match(key, { ignoreSearch: true })) ?? fetch(request);
}
