// @ts-check
// Lets a pasted block, diagram or link replace the editor's text, and recognizes the edits that remove all of that text.
// The page keeps the removed text as a draft.

import { EditorView } from "@codemirror/view";

/** The texts that make no sense as a part of another. A first line alone may be a line that is being moved. */
const WHOLE = [
  /^[ \t>]*(```|~~~)+[ \t]*(bivalent|mermaid).*\s+\S/m,
  /^program:\s*$[^]*^(async )?def /m,
  /^[ \t>]*sequenceDiagram\b.*\r?\n\s*\S/m,
  /^\s*((https?|file):\/\/\S*)?#v1z?\/\S+\s*$/,
];

/**
 * True if a paste of `text` replaces the editor's text, unless it lands within a line.
 * @param {string} text
 */
export const isWhole = (text) => WHOLE.some((pattern) => pattern.test(text));

/**
 * True if an edit leaves nothing of the previous text but white space.
 * @param {import("@codemirror/view").ViewUpdate} update
 */
export function removesAll({ changes, startState }) {
  let kept = "";
  changes.iterGaps((from, _, length) => (kept += startState.sliceDoc(from, from + length)));
  return kept.trim() === "";
}

/**
 * True if the cursor is in a line that is being written. The start of the text is where the cursor rests before any click,
 * and after a whole text was pasted.
 * @param {import("@codemirror/state").EditorState} state
 */
function isWithinLine({ doc, selection: { main } }) {
  return !main.empty || (main.from > 0 && doc.lineAt(main.from).text.trim() !== "");
}

/**
 * Returns the code of a Python snippet that was copied with its fences, or `undefined` for any other text.
 * @param {string} text
 */
function fencedCode(text) {
  const code = /^```(?:python|py)?[ \t]*\r?\n([^]*)```$/i.exec(text.trim())?.[1];
  return code?.includes("```") ? undefined : code;
}

export const pastingWholeTexts = EditorView.domEventHandlers({
  paste(event, view) {
    const insert = event.clipboardData?.getData("text/plain") ?? "";
    if (insert === "") return false;

    const [{ from, to }, { length }] = [view.state.selection.main, view.state.doc];
    const replacesAll = from === 0 && to === length;
    if (replacesAll || (isWhole(insert) && !isWithinLine(view.state))) {
      view.dispatch({ changes: { from: 0, to: length, insert }, selection: { anchor: 0 }, scrollIntoView: true, userEvent: "input.paste.whole" });
      return true;
    }

    const code = fencedCode(insert);
    if (code === undefined) return false;
    view.dispatch(view.state.replaceSelection(code), { scrollIntoView: true, userEvent: "input.paste" });
    return true;
  },
});
