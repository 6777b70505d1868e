// @ts-check
// Completes built-in names and the program's own messages, timers, functions and variables.

import { localCompletionSource } from "@codemirror/lang-python";
import { syntaxTree } from "@codemirror/language";
import { ASYNCIO_MEMBERS, DECLARATIONS, EFFECTS, FUNCTIONS, KEYWORDS, METHODS, SHOWN, VARIABLES } from "./words.js";

/** @typedef {import("@codemirror/autocomplete").Completion} Completion */

/** The longest part of a line that is examined, which bounds the time of the regular expressions. */
const MAX_CONTEXT = 200;

const SENT = /\b(?:send|call)\(.{1,200}?,\s*["'](\w+)["']/g;
const TIMERS = /\bset_timer\(\(?["'](\w+)["']/g;
const MESSAGE_HANDLERS = /^(?:async )?def on_(\w+)\(sender\b/gm;
const OTHER_HANDLERS = /^(?:async )?def on_(?!start\b)(\w+)\((?!sender\b)/gm;
const TOP_LEVEL = /^([\p{L}_][\p{L}\p{N}_]*) *(?::(?! *(?:assume|show)\b)[^=\n]*)?=/gmu;

/**
 * @param {string[]} labels
 * @param {number} [boost]
 * @returns {Completion[]}
 */
const options = (labels, boost = 0) => [...new Set(labels)].map((label) => ({ label, boost }));

/**
 * Returns the first group of each match.
 * @param {string} source
 * @param {RegExp} pattern
 */
const names = (source, pattern) => [...source.matchAll(pattern)].map((match) => match[1]);

/**
 * Returns the strings that fit after `before`, which ends with the opening quote.
 * @param {string} before
 * @param {string} source The program without the current line.
 */
function strings(before, source) {
  const subject = /^(\w+) *: *assume\b/.exec(before)?.[1];
  if (subject) return Object.hasOwn(DECLARATIONS, subject) ? DECLARATIONS[subject] : [];
  if (/_timer\(\(?.$/.test(before)) return [...names(source, TIMERS), ...names(source, OTHER_HANDLERS)];
  if (/\b(?:send|call)\([^"']+,\s*.$/.test(before)) return [...names(source, SENT), ...names(source, MESSAGE_HANDLERS)];
  return [];
}

/**
 * Returns the handlers that the program still lacks, and the prefixes of properties.
 * @param {string} source
 */
function definitions(source) {
  const handlers = ["start", ...names(source, SENT), ...names(source, TIMERS)].map((name) => `on_${name}`);
  const missing = handlers.filter((name) => !source.includes(`def ${name}(`));
  return [...options(missing, 1), ...options(["never_", "always_", "eventually_"])];
}

/**
 * Returns the completions of a name that follows `before` in its line.
 * @param {import("@codemirror/autocomplete").CompletionContext} context
 * @param {string} before
 * @param {string} source
 */
function identifiers(context, before, source) {
  if (/\basyncio\.$|^from +asyncio +import /.test(before)) return options(ASYNCIO_MEMBERS);
  const variables = [...names(source, TOP_LEVEL), ...VARIABLES];
  if (before.endsWith(".")) {
    const isVariable = variables.includes(/(\w*)\.$/.exec(before)?.[1] ?? "");
    return [...options(METHODS), ...options(isVariable ? [] : [...variables, "crashed", "byzantine"], 1)];
  }
  if (/^(?:async +)?def +$/.test(before)) return definitions(source);
  if (/^\w+ *: *$/.test(before)) return options(["disk", "setting", "assume", "show"]);
  if (/^\w+ *: *assume *=/.test(before)) return options([...strings(before, source).map((word) => `"${word}"`), ...(/^(crashes|byzantine)/.test(before) ? names(source, TOP_LEVEL) : [])]);
  if (before === "") return options(["async def ", ...Object.keys(DECLARATIONS).map((subject) => `${subject}: assume = `), ...SHOWN.map((subject) => `${subject}: show = `)]);
  const locals = (localCompletionSource(context)?.options ?? []).map(({ label }) => label);
  const own = options([...locals, ...variables], 2);
  const effects = Object.entries(EFFECTS).map(([label, detail]) => ({ label, detail, boost: 1 }));
  return [...own, ...effects, ...options(KEYWORDS), ...options(FUNCTIONS, -1)];
}

/** @type {import("@codemirror/autocomplete").CompletionSource} */
export function complete(context) {
  const { state, pos, explicit } = context;
  const line = state.doc.lineAt(pos);
  const typed = state.sliceDoc(Math.max(line.from, pos - MAX_CONTEXT), pos);
  if (syntaxTree(state).resolveInner(pos, -1).name === "Comment") return null;
  const source = state.sliceDoc(0, line.from) + state.sliceDoc(line.to);
  const unclosed = /["'][^"']*$/.exec(typed.replace(/"[^"]*"|'[^']*'/g, (closed) => "_".repeat(closed.length)));
  if (unclosed) {
    const before = typed.slice(0, unclosed.index + 1);
    return { from: pos - unclosed[0].length + 1, options: options(strings(before, source)), validFor: /^[\w ]*$/ };
  }
  const word = /[\p{L}\p{N}_]*$/u.exec(typed)?.[0] ?? "";
  const before = typed.slice(0, typed.length - word.length);
  if (/^\d/.test(word) || (!word && !explicit && !before.endsWith("."))) return null;
  return { from: pos - word.length, options: identifiers(context, before, source), validFor: /^[\p{L}\p{N}_]*$/u };
}
