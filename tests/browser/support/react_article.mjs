// A React page with a code block. A test renders it as a server would, and bundles it for the browser.

import { createElement, useEffect } from "react";
import { flushSync } from "react-dom";
import { hydrateRoot } from "react-dom/client";

/** A new `version` replaces the block's nodes, as Docusaurus does after hydration. */
export function Article({ code, version, onMount }) {
  useEffect(() => onMount?.(), [onMount]);
  const block = createElement("pre", { key: version, className: "language-plaintext" }, createElement("code", null, code));
  return createElement("div", { className: "code-example" }, code && block, createElement("p", null, "Beside the code"));
}

let root;

export function hydrate(props) {
  return new Promise((onMount) => {
    // React recovers from a figure that is already there by rendering the page again.
    root = hydrateRoot(document.querySelector("main"), createElement(Article, { ...props, onMount }), { onRecoverableError() {} });
  });
}

export function render(props) {
  flushSync(() => root.render(createElement(Article, props)));
}
