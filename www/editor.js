// @ts-check
// An editor for programs, in place of a text field: numbered lines, mistakes where they are, the lines that the last
// step ran. The field stays the owner of the text, so that the page reads and writes nothing else.

import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { EditorState, RangeSetBuilder, StateEffect, StateField } from "@codemirror/state";
import { Decoration, EditorView, ViewPlugin, WidgetType, drawSelection, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";

/** Words of the language, comments, texts and numbers, in this order. */
const TOKENS = /\b(def|if|elif|else|for|in|return|pass|and|or|not|is|assert|None|True|False|disk|setting)\b|(#.*)|(f?"[^"\n]*"|f?'[^'\n]*')|\b(\d+)\b/g;
const MARKS = ["word", "comment", "text", "number"].map((name) => Decoration.mark({ class: `own-${name}` }));

/** @param {EditorView} view */
function colours(view) {
  /** @type {RangeSetBuilder<Decoration>} */
  const builder = new RangeSetBuilder();
  for (const { from, to } of view.visibleRanges) {
    for (const found of view.state.sliceDoc(from, to).matchAll(TOKENS)) {
      const kind = found.slice(1).findIndex((group) => group !== undefined);
      const start = from + found.index;
      builder.add(start, start + found[0].length, MARKS[kind]);
    }
  }
  return builder.finish();
}

const coloured = ViewPlugin.define((view) => ({
  all: colours(view),
  update({ docChanged, viewportChanged, view }) {
    if (docChanged || viewportChanged) this.all = colours(view);
  },
}), { decorations: (plugin) => plugin.all });

/** The explanation of a mistake, below its line. */
class Told extends WidgetType {
  /** @param {string} text */
  constructor(text) {
    super();
    this.text = text;
  }
  /** @param {Told} other */
  eq(other) {
    return other.text === this.text;
  }
  toDOM() {
    const told = document.createElement("div");
    told.className = "own-told";
    // The list of mistakes below the editor says the same.
    told.ariaHidden = "true";
    told.append(document.createElement("span"));
    told.children[0].textContent = this.text;
    return told;
  }
}

/**
 * What the page says of the program, as decorations.
 * @param {EditorState} state
 * @param {HTMLTextAreaElement} field
 */
function remarks(state, field) {
  const all = [];
  const [first, last] = (field.dataset.ran ?? "").split("-").map(Number);
  for (let line = first; line <= Math.min(last, state.doc.lines); line++) {
    all.push(Decoration.line({ class: line === last ? "own-ran own-last" : "own-ran" }).range(state.doc.line(line).from));
  }
  for (const mistake of (field.dataset.mistakes ?? "").split("\n").filter(Boolean)) {
    const [number, column, ...text] = mistake.split(":");
    const line = state.doc.line(Math.min(Math.max(Number(number), 1), state.doc.lines));
    const from = Math.min(line.from + Number(column) - 1, line.to);
    const word = /^(\w+|\S)?/.exec(state.sliceDoc(from, line.to))?.[0].length ?? 0;
    if (word > 0) all.push(Decoration.mark({ class: "own-wrong" }).range(from, from + word));
    const widget = new Told(text.join(":"));
    all.push(Decoration.widget({ widget, block: true, side: 1 }).range(line.to));
  }
  return Decoration.set(all, true);
}

const theme = EditorView.theme({
  "&": { height: "100%", color: "var(--ink)", backgroundColor: "var(--sheet)", fontSize: "0.875rem" },
  "&.cm-focused": { outline: "2px solid var(--highlight)", outlineOffset: "-2px" },
  ".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.55" },
  ".cm-content": { caretColor: "var(--ink)" },
  ".cm-cursor": { borderLeftColor: "var(--ink)" },
  ".cm-gutters": { color: "var(--quiet)", backgroundColor: "var(--sheet)", border: "none" },
  ".cm-activeLine, .cm-activeLineGutter": { backgroundColor: "transparent" },
  "&.cm-focused .cm-activeLineGutter": { color: "var(--ink)" },
  ".cm-selectionBackground, &.cm-focused .cm-selectionBackground": { backgroundColor: "var(--faint) !important" },
  ".own-word": { fontWeight: "600" },
  ".own-comment": { color: "var(--quiet)" },
  ".own-text": { color: "var(--past)" },
  ".own-ran": { backgroundColor: "var(--wash)" },
  ".own-last": { boxShadow: "inset 3px 0 var(--highlight)" },
  ".own-wrong": { textDecoration: "underline wavy var(--violated)" },
  // Its height is measured without margins.
  ".own-told": { padding: "2px 8px 4px 32px", fontFamily: "system-ui, sans-serif", whiteSpace: "normal" },
  ".own-told span": { display: "block", padding: "0 8px", borderLeft: "3px solid var(--violated)" },
});

/**
 * Replaces what is selected by what is typed. The browser would carry the look of the old text over to the new one, by
 * styles that the page's rules forbid.
 * @param {InputEvent} event
 * @param {EditorView} view
 */
function replace(event, view) {
  if (event.inputType !== "insertText" || !event.data || !event.cancelable || view.state.selection.main.empty) return false;
  view.dispatch(view.state.replaceSelection(event.data), { userEvent: "input.type", scrollIntoView: true });
  return true;
}

/**
 * Puts the editor in place of a field. The page's rules for styles let it have its own only in a shadow root.
 * @param {HTMLTextAreaElement} field
 */
export function edit(field) {
  const host = document.createElement("div");
  host.className = "program-editor";
  const root = host.attachShadow({ mode: "open" });
  /** @type {import("@codemirror/state").StateEffectType<null>} */
  const remark = StateEffect.define();
  const remarked = StateField.define({
    create: (state) => remarks(state, field),
    update: (all, { changes, effects, state }) =>
      effects.some((effect) => effect.is(remark)) ? remarks(state, field) : all.map(changes),
    provide: (all) => EditorView.decorations.from(all),
  });
  const label = EditorView.contentAttributes.of({
    "aria-label": field.ariaLabel ?? "",
    // Says to accessibility checkers that a long line can be scrolled by keyboard.
    tabindex: "0",
    spellcheck: "false",
    autocapitalize: "off",
  });
  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: field.value,
      extensions: [
        lineNumbers(), history(), drawSelection(), highlightActiveLine(), coloured, remarked, theme, label,
        EditorState.tabSize.of(4), EditorView.domEventHandlers({ beforeinput: replace }),
        keymap.of([...defaultKeymap, ...historyKeymap]),
        EditorView.updateListener.of(({ docChanged, state, transactions }) => {
          if (!docChanged || transactions.some((one) => one.isUserEvent("page"))) return;
          field.value = state.doc.toString();
          field.dispatchEvent(new InputEvent("input", { bubbles: true }));
        }),
      ],
    }),
  });
  // The page has keys of its own, and sees no field in here.
  host.addEventListener("keydown", (event) => event.stopPropagation());
  field.hidden = true;
  field.after(host);
  const observer = new MutationObserver(() => {
    if (!host.isConnected) return observer.disconnect();
    const doc = view.state.doc.toString();
    const changes = field.value === doc ? undefined : { from: 0, to: doc.length, insert: field.value };
    view.dispatch({ changes, userEvent: "page", effects: remark.of(null) });
  });
  observer.observe(field, { attributes: true, attributeFilter: ["data-ran", "data-mistakes", "data-source"] });
}
