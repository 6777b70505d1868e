// @ts-check
// Keeps the page current while a browser translates it. Each translator rearranges an element's text nodes in its own way,
// but Yew goes on using the nodes that it made. So whatever others did to an element's children is undone just before
// Yew uses one of them, and the browser then translates the new text.
//
// Only Bivalent's own documents load this file. The page around an embed is never changed.

/** @type {WeakMap<Node, { parent: Element, text: string }>} Where the app put each text node, and what it wrote there. */
const written = new WeakMap();
/** @type {WeakMap<Node, MutationRecord[]>} What others have done to an element's children, oldest first. */
const foreignChanges = new WeakMap();
/** @type {WeakSet<Node>} The elements that the app has inserted. */
const placed = new WeakSet();
/** @type {WeakMap<Node, Element>} The parent from which others took such an element. Firefox does so with inline elements, and may add clones of them. */
const displaced = new WeakMap();
const observer = new MutationObserver(noteForeignChanges);

/**
 * Notes the changes to each element in which a text of the app was touched, or an element was displaced.
 * @param {MutationRecord[]} changes
 */
function noteForeignChanges(changes) {
  for (const { target, removedNodes } of changes) {
    for (const node of removedNodes) {
      if (placed.has(node) && !displaced.has(node) && target instanceof Element) displaced.set(node, target);
    }

    for (const node of [target, ...removedNodes]) {
      const parent = written.get(node)?.parent ?? displaced.get(node);
      // Typing changes the editor's text, and must stay.
      const isNew = parent && !foreignChanges.has(parent) && !parent.closest("[contenteditable]");
      if (isNew) foreignChanges.set(parent, []);
    }
  }

  // A translator may insert a replacement before it removes the text, so this needs a pass of its own.
  for (const change of changes) foreignChanges.get(change.target)?.push(change);
}

/**
 * Gives an element the children and the texts that the app gave it.
 * @param {Node | null} parent
 */
function restore(parent) {
  const changes = parent && foreignChanges.get(parent);
  if (!changes || !(parent instanceof Element)) return;
  foreignChanges.delete(parent);

  for (const { addedNodes, removedNodes, nextSibling } of changes.reverse()) {
    for (const node of addedNodes) /** @type {ChildNode} */ (node).remove();
    if (nextSibling?.parentNode === parent) /** @type {ChildNode} */ (nextSibling).before(...removedNodes);
    else parent.append(...removedNodes);
  }

  for (const node of parent.childNodes) {
    if (node instanceof Text) node.data = written.get(node)?.text ?? node.data;
    // A part of its text may have been in a clone.
    else if (displaced.delete(node)) restore(node);
  }
}

/**
 * Runs one of the app's operations on the children of `parent`. Its changes are not noted as foreign.
 * @template T
 * @param {Node | null} parent
 * @param {() => T} operation
 */
function asApp(parent, operation) {
  noteForeignChanges(observer.takeRecords());
  // A clone of the element, or of one around it, would keep the old text.
  for (let node = parent; node; node = displaced.get(node) ?? null) restore(node);
  const result = operation();
  observer.takeRecords();
  return result;
}

/** @param {Node} node */
const parentOf = (node) => written.get(node)?.parent ?? node.parentNode;

/** Wraps the four operations with which Yew uses a text node. A translator does not see the page's prototypes. */
export function watchTranslation() {
  const { insertBefore, removeChild } = Node.prototype;
  const { nodeValue, nextSibling } = Object.getOwnPropertyDescriptors(Node.prototype);
  Object.defineProperties(Node.prototype, {
    insertBefore: {
      /** @type {(this: Node, node: Node, next: Node | null) => Node} */
      value(node, next) {
        const inserted = asApp(this, () => insertBefore.call(this, node, next));
        if (node instanceof Text && this instanceof Element) {
          written.set(node, { parent: this, text: written.get(node)?.text ?? node.data });
        }
        if (node instanceof Element) placed.add(node);
        return inserted;
      },
    },
    removeChild: {
      /** @type {(this: Node, node: Node) => Node} */
      value(node) {
        return asApp(this, () => removeChild.call(this, node));
      },
    },
    nodeValue: {
      /** @type {(this: Node, text: string | null) => void} */
      set(text) {
        asApp(parentOf(this), () => nodeValue.set?.call(this, text));
        const entry = written.get(this);
        if (entry) entry.text = text ?? "";
      },
    },
    nextSibling: {
      /** @type {(this: Node) => ChildNode | null | undefined} */
      get() {
        return asApp(parentOf(this), () => nextSibling.get?.call(this));
      },
    },
  });

  observer.observe(document, { childList: true, characterData: true, subtree: true });
}
