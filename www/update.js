// Keeps the page for visits without a network, and tells it when a new version has come.

let registration = null;
let isWaiting = false;

/** Installs the service worker; in somebody else's page that is not for us to do. */
export async function keepForLater() {
  if (!("serviceWorker" in navigator) || window !== top) return;
  try {
    registration = await navigator.serviceWorker.register("sw.js");
    watch(registration);
  } catch (error) {
    // Without it the page works as long as there is a network.
    console.info(error);
  }
}

/** Whether a new version is waiting. */
export const isUpdateWaiting = () => isWaiting;

/** Reloads the page with the version that is waiting. */
export function letUpdateIn() {
  const reload = () => location.reload();
  navigator.serviceWorker.addEventListener("controllerchange", reload, { once: true });
  if (registration?.waiting) registration.waiting.postMessage("let in");
  else reload();
}

function watch(registration) {
  const announce = () => {
    // The program may not listen yet: it asks when it does.
    isWaiting = true;
    dispatchEvent(new Event("bivalent-update"));
  };
  /**
   * True if another worker serves this page. The first one may have claimed the page before its events arrive.
   * @param {ServiceWorker} worker
   */
  const isUpdate = (worker) => ![null, worker].includes(navigator.serviceWorker.controller);
  const follow = (coming) => {
    coming?.addEventListener("statechange", () => {
      if (coming.state === "installed" && isUpdate(coming)) announce();
    });
  };
  if (registration.waiting && isUpdate(registration.waiting)) announce();
  // The browser looks for new versions by itself, and may have found one already.
  follow(registration.installing);
  registration.addEventListener("updatefound", () => follow(registration.installing));
}
