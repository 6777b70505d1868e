// @ts-check
// Chooses the smallest engine for a link, and replaces it when a request needs another one.

/**
 * The table that the build derives from the registry; see `EngineTable` in src/playground/parts.rs.
 * @typedef {{ engines: Record<string, string>, overlays: string[] }} EngineTable
 */

/**
 * Returns the small engine that opens an address, if there is one. A wrong guess only costs a download.
 * @param {EngineTable} table
 * @param {string} search
 * @param {string} link The result of `unpacked`.
 */
export function smallEngineFor({ engines, overlays }, search, link) {
  const query = new URLSearchParams(search);
  // Only the full engine checks tasks. The encoded text of a task starts with "I".
  if ((query.has("exercise") && link === "") || /[?&]ask=I/.test(link)) return undefined;
  const name = query.get("lesson") ?? query.get("algorithm") ?? /^#v1\/([\w-]+)/.exec(link)?.[1] ?? link;
  // The common cases of `LinkFragment::is_large_overlay`.
  if (overlays.includes(name) && link.startsWith("#v1/") && !/[?&](n|ids|bits|joins|upkeep|at)=|[=;:]ask\./.test(link)) return "overlays";
  return Object.hasOwn(engines, name) ? engines[name] : undefined;
}

/**
 * Returns a link in readable form. Of a very long packed link, only the beginning is unpacked.
 * @param {string} link
 * @returns {Promise<string>}
 */
export async function unpacked(link) {
  const [, packed, question] = /^#v1z\/([\w-]+)(.*)/.exec(link) ?? [];
  if (!packed) return link;
  try {
    const bytes = Uint8Array.from(atob(packed.replaceAll("-", "+").replaceAll("_", "/")), (it) => it.charCodeAt(0));
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw")).getReader();
    const { value } = await reader.read();
    reader.cancel().catch(() => {});
    return `#v1/${new TextDecoder().decode(value)}${question}`;
  } catch {
    return link;
  }
}

/**
 * A running worker, with the name of its small engine. The full engine has no name.
 * @typedef {{ worker: Worker, name: string | undefined }} Engine
 */

/**
 * A worker with a small engine, which hands over to another engine when necessary (`serve_small` in
 * src/web/lib.rs). To the page it is one `Worker` that answers every request once, in order.
 */
export class SwitchingWorker extends EventTarget {
  /** @type {((event: MessageEvent) => void) | null} */
  onmessage = null;
  /** @type {((event: ErrorEvent) => void) | null} */
  onerror = null;
  #engine;
  /** @type {Engine | null} The engine that has the open document, until its successor has answered. */
  #previous = null;
  #startNext;
  /** @type {Uint8Array[]} The unanswered requests. */
  #pending = [];
  #isTerminated = false;

  /**
   * @param {Engine} first
   * @param {(failed: string | undefined, link: string | undefined) => Promise<Engine>} startNext Starts the engine
   *   for a request that the engine `failed` could not execute. `link` is what the request opens.
   */
  constructor(first, startNext) {
    super();
    this.#engine = this.#listenTo(first);
    this.#startNext = startNext;
  }

  /** @param {Uint8Array} request */
  postMessage(request) {
    this.#pending.push(request);
    this.#engine.worker.postMessage(request);
  }

  terminate() {
    this.#isTerminated = true;
    this.#engine.worker.terminate();
    this.#previous?.worker.terminate();
  }

  /** @param {Engine} engine */
  #listenTo(engine) {
    engine.worker.onerror = (event) => this.onerror?.(event);
    engine.worker.onmessage = ({ data }) => {
      if (Array.isArray(data)) return void this.#handOver(data[0], data[1]);
      // A number reports progress, and answers no request.
      if (typeof data === "number") return void this.onmessage?.(new MessageEvent("message", { data }));
      this.#previous?.worker.terminate();
      this.#previous = null;
      this.#pending.shift();
      const event = new MessageEvent("message", { data });
      this.onmessage?.(event);
      this.dispatchEvent(event);
    };
    return engine;
  }

  /**
   * @param {ArrayBuffer} handover
   * @param {string | undefined} link
   */
  async #handOver(handover, link) {
    const next = await this.#startNext(this.#engine.name, link).catch((error) => console.warn(error));
    if (this.#isTerminated) return next?.worker.terminate();
    // A successor that hands over at once has no document.
    if (this.#previous) this.#engine.worker.terminate();
    const owner = this.#previous ?? this.#engine;
    [this.#engine, this.#previous] = next ? [this.#listenTo(next), owner] : [owner, null];
    // After `null`, the small engine answers the first request with an error and continues.
    const messages = next ? [handover, ...this.#pending] : [null, ...this.#pending.slice(1)];
    for (const message of messages) this.#engine.worker.postMessage(message);
  }
}
