// @ts-check
// Replaces a program's textarea with CodeMirror. The textarea stays the owner of the text, so the page reads and writes
// nothing else. Its data attributes carry the diagnostics and the lines that the last step ran.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, moveCompletionSelection, selectedCompletion } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentLess, indentMore, isolateHistory } from "@codemirror/commands";
import { pythonLanguage } from "@codemirror/lang-python";
import { bracketMatching, indentOnInput, indentUnit } from "@codemirror/language";
import { Compartment, EditorState, StateEffect, StateField } from "@codemirror/state";
import { EditorView, drawSelection, highlightActiveLine, keymap, lineNumbers, tooltips } from "@codemirror/view";
import { annotations } from "./editor/annotations.js";
import { complete } from "./editor/completion.js";
import { mermaid } from "./editor/mermaid.js";
import { pastingWholeTexts, removesAll } from "./editor/pasting.js";
import { theme } from "./editor/theme.js";

const DAY_MS = 24 * 60 * 60 * 1000;

/** Indents with tabs if the program does, because Python rejects a mix of tabs and spaces. */
const indentation = indentUnit.compute(["doc"], ({ doc }) => (/^\t+\S/m.test(doc.toString()) ? "\t" : "    "));

/** Closes brackets, but no quotes: typing a docstring would leave extra ones. It must precede the language's own setting. */
const closedBrackets = EditorState.languageData.of(() => [{ closeBrackets: { brackets: ["(", "[", "{"] } }]);

/**
 * Accepts the selected completion, or else the first. None is selected at first, so that Enter starts a new line.
 * @param {EditorView} view
 */
function acceptAnyCompletion(view) {
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
}

/** Scrolls an editor without the focus. The default would also scroll the page, away from the picture. */
const scrolling = EditorView.scrollHandler.of((view, { head }, { y }) => {
  if (view.hasFocus) return false;
  const [{ top, bottom }, { scrollTop, clientHeight }] = [view.lineBlockAt(head), view.scrollDOM];
  if (y === "center" || top < scrollTop || bottom > scrollTop + clientHeight) view.scrollDOM.scrollTop = top - clientHeight * 0.4;
  return true;
});

const handlers = EditorView.domEventHandlers({
  // Typing over a selection makes the browser add inline styles, which the Content Security Policy forbids.
  beforeinput(event, view) {
    if (event.inputType !== "insertText" || !event.data || !event.cancelable || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(event.data), { userEvent: "input.type", scrollIntoView: true });
    return true;
  },
  // Tab passes through the editor until the user presses another key or clicks.
  focus: (_, view) => view.setTabFocusMode(DAY_MS),
  click: (_, view) => view.setTabFocusMode(false),
  // The page opens dropped files.
  drop: (event) => Boolean(event.dataTransfer?.files.length),
});

/**
 * Returns the smallest single change from `before` to `after`, so that the cursor and the scroll position survive.
 * @param {string} before
 * @param {string} after
 */
function difference(before, after) {
  const shorter = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < shorter && before[start] === after[start]) start++;
  while (end < shorter - start && before.at(-1 - end) === after.at(-1 - end)) end++;
  return { from: start, to: before.length - end, insert: after.slice(start, after.length - end) };
}

/**
 * Returns the kind of an edit, which decides whether the page starts a new draft.
 * @param {import("@codemirror/view").ViewUpdate} update
 */
function kindOf(update) {
  if (update.transactions.some((one) => one.isUserEvent("input.paste.whole"))) return "pasted";
  return removesAll(update) ? "cleared" : "typed";
}

/**
 * Completes in a program, and not in a diagram or in the lines before `program:`.
 * @param {HTMLTextAreaElement} field
 */
function completion(field) {
  /** @param {import("@codemirror/autocomplete").CompletionContext} context */
  const source = (context) => {
    const isPython = (field.dataset.syntax ?? "python") === "python";
    return isPython && !/^program:\s*$/m.test(context.state.sliceDoc(context.pos)) ? complete(context) : null;
  };
  return autocompletion({ override: [source], selectOnOpen: false, icons: false, interactionDelay: 0 });
}

/**
 * Returns the extensions for the syntax that a field names. The lines of a block need none.
 * @param {HTMLTextAreaElement} field
 * @returns {import("@codemirror/state").Extension}
 */
function syntaxOf(field) {
  if (field.dataset.syntax === "mermaid") return mermaid(field);
  if (field.dataset.syntax === "block") return [];
  return [closedBrackets, pythonLanguage, indentation, indentOnInput(), bracketMatching(), closeBrackets()];
}

/**
 * Puts the editor in place of `field`. It lives in a shadow root, where its style sheets need no inline styles.
 * @param {HTMLTextAreaElement} field
 */
export function edit(field) {
  const host = document.createElement("div");
  host.className = "program-editor";
  const root = host.attachShadow({ mode: "open" });
  /** @type {import("@codemirror/state").StateEffectType<null>} */
  const annotate = StateEffect.define();
  const annotated = StateField.define({
    create: (state) => annotations(state, field.dataset),
    update: (all, { changes, effects, state }) =>
      effects.some((effect) => effect.is(annotate)) ? annotations(state, field.dataset) : all.map(changes),
    provide: (all) => EditorView.decorations.from(all),
  });
  const attributes = EditorView.contentAttributes.of(() => ({
    "aria-label": field.ariaLabel ?? "",
    "aria-description": field.dataset.keys ?? "",
    // Tells accessibility checkers that a long line can be scrolled by keyboard.
    tabindex: "0",
    spellcheck: "false",
    autocapitalize: "off",
  }));
  const [undoHistory, language] = [new Compartment(), new Compartment()];
  const view = new EditorView({
    root,
    parent: root,
    state: EditorState.create({
      doc: field.value,
      extensions: [
        EditorView.lineWrapping, scrolling, lineNumbers(), undoHistory.of(history()), drawSelection(), highlightActiveLine(), annotated, theme, attributes, handlers,
        language.of(syntaxOf(field)), completion(field), EditorState.readOnly.of(field.readOnly), "wholeText" in field.dataset ? pastingWholeTexts : [],
        tooltips({ position: "absolute", tooltipSpace: () => host.getBoundingClientRect() }),
        EditorState.phrases.of(document.documentElement.lang.startsWith("zh") ? { Completions: "补全建议" } : {}),
        EditorState.tabSize.of(4),
        keymap.of([
          { key: "Tab", run: (editor) => acceptAnyCompletion(editor) || indentMore(editor), shift: indentLess },
          ...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap,
        ]),
        EditorView.updateListener.of((update) => {
          if (!update.docChanged || update.transactions.some((one) => one.isUserEvent("page"))) return;
          field.value = update.state.doc.toString();
          field.dataset.edit = kindOf(update);
          field.dispatchEvent(new InputEvent("input", { bubbles: true }));
        }),
      ],
    }),
  });
  // The page cannot see a text field in the shadow root, and would take these events as its own commands.
  for (const type of ["keydown", "paste"]) host.addEventListener(type, (event) => event.stopPropagation());
  field.hidden = true;
  field.after(host);
  let followed = 0;
  /** Scrolls to the current step's key line, or else to the last line that it ran, unless the user is typing. */
  const follow = () => {
    const { keyLine, ran } = field.dataset;
    const number = Math.min(Number(keyLine ?? ran?.split("-")[1] ?? 0), view.state.doc.lines);
    if (number && number !== followed && !view.hasFocus) {
      view.dispatch({ effects: EditorView.scrollIntoView(view.state.doc.line(number).from, { y: keyLine ? "center" : "nearest" }) });
    }
    followed = number;
  };
  /** Selects the range that the page asks for, and takes the focus. */
  const select = () => {
    if (!field.dataset.select) return;
    const [anchor, head] = field.dataset.select.split("-").map((place) => Math.min(Number(place), view.state.doc.length));
    delete field.dataset.select;
    // On a phone, the editor's pane is about to be shown.
    requestAnimationFrame(() => {
      view.focus();
      view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head, { y: "center" }) });
    });
    view.dispatch({ selection: { anchor, head } });
    view.focus();
  };
  follow();
  select();

  let { draft, syntax } = field.dataset;
  const observer = new MutationObserver(() => {
    if (!host.isConnected) {
      observer.disconnect();
      return view.destroy();
    }
    const text = view.state.doc.toString();
    const edited = field.value === text ? {} : { changes: difference(text, field.value), annotations: isolateHistory.of("full") };
    view.dispatch({ ...edited, userEvent: "page", effects: annotate.of(null) });
    if (draft !== field.dataset.draft) {
      ({ draft } = field.dataset);
      // Removing the extension discards its history, which belongs to the previous draft.
      view.dispatch({ effects: undoHistory.reconfigure([]) });
      view.dispatch({ effects: undoHistory.reconfigure(history()) });
    }
    if (syntax !== field.dataset.syntax) {
      ({ syntax } = field.dataset);
      view.dispatch({ effects: language.reconfigure(syntaxOf(field)) });
    }
    follow();
    select();
  });
  const observed = ["ran", "marked", "notes", "key-line", "mistakes", "warnings", "source", "syntax", "select"];
  observer.observe(field, { attributes: true, attributeFilter: observed.map((name) => `data-${name}`) });
}
