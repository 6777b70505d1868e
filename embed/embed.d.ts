// Types of <bivalent-run> and of `window.bivalent`, which offer the same.
//
//   import "bivalent-run";
//   import type { BivalentRun } from "bivalent-run";
//
// Generated from element.d.ts and the Rust types of src/wire/.

/** The controls that readers get: none; play, step and track; all of them. */
export type Controls = "none" | "min" | "full";

/** The colours; `auto` follows the reader's system. */
export type Theme = "light" | "dark" | "auto";

/** The position of a run. */
export interface Moment {
  /** The step that is shown. */
  step: number;
  /** How many steps are known; the run may go on. */
  steps: number;
  /** Virtual time, in microseconds. */
  time: number;
  /** True if nothing more happens without an intervention. */
  over: boolean;
  /** What happened in this step, in a sentence. */
  happened: string;
}

/** A change of a property's verdict. */
export interface VerdictChange {
  step: number;
  /** The property's name in scripts: `agreement`. */
  property: string;
  /** Its name in words. */
  title: string;
  verdict: VerdictName;
  was: VerdictName;
  /** The reason, in a sentence. */
  why: string;
}

/** A process has decided. */
export interface Decision {
  step: number;
  process: number;
  value: number;
}

/** A failed request. */
export interface Problem {
  message: string;
}

/** The events of a run, by their names. */
export interface RunEventMap {
  /** The run accepts calls from now on. */
  ready: CustomEvent<{ version: number }>;
  /** Its position changed. */
  step: CustomEvent<Moment>;
  verdict: CustomEvent<VerdictChange>;
  decided: CustomEvent<Decision>;
  error: CustomEvent<Problem>;
}

/** The methods of a run. */
export interface Asked {
  /** Plays the run. */
  play(): Promise<Moment | undefined>;
  /** Stops playing. */
  pause(): Promise<Moment | undefined>;
  /** Takes steps: 1 by default. */
  step(steps?: number): Promise<Moment>;
  /** Goes to a step, taking steps where the run is not that long yet. */
  seek(step: number): Promise<Moment>;
  /** Carries out a command. Rejects if that is not possible. */
  command(command: Command): Promise<Answer>;
  /** The run at its present step, as data. */
  view(): Promise<View>;
  /** The address of exactly this run at this step. */
  link(): Promise<string>;
}

/** The element. */
export interface BivalentRun extends HTMLElement, Asked {
  /** The run: a link as Bivalent gives it, `#v1/...` or a whole address. */
  src: string;
  /** Where Bivalent is served: by default the folder of embed.js. */
  get home(): string | null;
  set home(home: string);
  /** The accessible name of the frame. */
  label: string;
  /** The maximum width in pixels; null to take all the room there is. */
  width: number | null;
  get controls(): Controls;
  set controls(controls: Controls);
  get theme(): Theme;
  set theme(theme: Theme);
  /** True if readers can move through the run, but not intervene. */
  readonly: boolean;
  /** True to play the run as soon as it is seen. */
  autoplay: boolean;
  /** The address that the frame opens; null if `src` and `home` make none. */
  readonly address: string | null;
  /** Opens the run now instead of when it is seen. Resolves when it accepts calls. */
  start(): Promise<void>;

  addEventListener<K extends keyof RunEventMap>(
    type: K,
    listener: (this: BivalentRun, event: RunEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<K extends Exclude<keyof HTMLElementEventMap, keyof RunEventMap>>(
    type: K,
    listener: (this: HTMLElement, event: HTMLElementEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

/** `window.bivalent`, on the page itself. */
export interface BivalentPage extends EventTarget, Asked {
  /** The version of the interface. */
  readonly version: 1;
  addEventListener<K extends keyof RunEventMap>(
    type: K,
    listener: (this: BivalentPage, event: RunEventMap[K]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(
    type: string,
    listener: EventListenerOrEventListenerObject | null,
    options?: boolean | AddEventListenerOptions,
  ): void;
}

declare global {
  interface HTMLElementTagNameMap {
    "bivalent-run": BivalentRun;
    "bivalent-run-1": BivalentRun;
  }
  interface Window {
    /** The run, on Bivalent's own page. */
    readonly bivalent?: BivalentPage;
  }
}

/** What the processes are doing together, as a short text. */
export interface AccountView {
  /** Its title. */
  title: string;
  /** Its parts. */
  parts: Array<ChapterView>;
}

/** A condition that holds in the open run. */
export interface Aim {
  condition: string;
  /** The condition in words. */
  title: string;
  /** True if it already holds when the task begins. */
  at_start: boolean;
  /** True if it also comes about when nobody intervenes. */
  by_itself: boolean;
}

/** The answer to a command. */
export type Answer =
  | { view: View }
  | { events: Events }
  | { gallery: Gallery }
  | {
      ran: {
        /** The run as it is now. */
        view: View;
        met: boolean;
      };
    }
  | { possible: Array<string | null> }
  | { explored: Explored }
  | { searched: Searched }
  | { outlook: Outlook }
  | { retried: { violated: number; runs: number } }
  | { failures: FailureRow | null }
  | { comparison: Comparison }
  | { matrix: Matrix }
  | { sideBySide: Array<Telling> }
  | { kept: string }
  | { drawing: string }
  | { link: string }
  | { file: File }
  | { judged: Array<Judgement> }
  | { attempted: Attempt }
  | { checklist: Checklist }
  | { posed: Posed }
  | { outcome: Outcome }
  | { overlay: OverlayAnswer }
  | { lab: LabView }
  | "nothing"
  | { mistakes: Array<MistakeView> };

/** A unit of a slice of the ring. */
export interface ArcView {
  slice: number;
  /** Its number within the slice. */
  unit: number;
  /** Its first node. */
  first: number;
  /** How many nodes it has, up or down. */
  count: number;
  /** The unit leader. */
  leader: number | null;
  /** The slice leader. */
  slice_leader: number | null;
}

/** Assumptions that restrict the runs of a search, besides its fault budget. */
export interface Assumed {
  /** True if FIFO links lose no message, unless the run gives them a loss rate. */
  lossless_fifo: boolean;
}

/** How what is open stands to a task. */
export interface Attempt {
  /** True if the task is solved, with nothing that it forbids. */
  solved: boolean;
  /** For a task that counts something: (present number, required number). */
  progress: [number, number] | null;
  /** What was done that the task forbids, in words; null if nothing was. */
  refused: string | null;
  /** How many interventions were made since the task began. */
  acts: number;
  /** These interventions by kind: (kind in words, number). */
  means: Array<[string, number]>;
  /** For a program that solves its task: the bounds of the search that found no counterexample. */
  bounds: Bounds | null;
}

/** The horizontal axis of a space-time diagram. */
export type Axis = "order" | "lamport" | "time";

/** Another run that tells the same story. */
export interface Beside {
  /** Its protocol, in words. */
  protocol: string;
  /** What it is called. */
  title: string;
  /** Its link. */
  link: string;
}

/** The bounds of a search that found no counterexample. */
export interface Bounds {
  /** The result with its bounds, in words. */
  told: string;
  /** True if every run within the fault budget was visited; false if the search was cut off. */
  is_complete: boolean;
}

/** A branch of the tree of runs. */
export interface BranchView {
  /** Its number. */
  id: number;
  /** The branch that it grew from. */
  parent: number | null;
  /** The step at which it left its parent. */
  at: number;
  /** Its interventions, in words. */
  title: string;
  /** Its known length. */
  steps: number;
  /** True for the branch that is shown. */
  current: boolean;
}

/** A rule of the algorithm that is switched off. What happens in such a run says nothing against the algorithm. */
export interface BrokenRule {
  /** The rule in a sentence: `Rule broken: promises are not written to disk`. */
  title: string;
  /** The parameter that switches it off. */
  parameter: string;
  /** The value of that parameter that restores it. */
  restored: string;
}

/** The messages of one kind from one process to another. */
export interface Cell {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** An index in `kinds`. */
  kind: number;
  /** How many were sent, without duplicates made by the network. */
  sent: number;
  /** How many arrived, duplicates included. */
  delivered: number;
  /** How many were lost, duplicates included. */
  lost: number;
  /** The total size of their contents. */
  bytes: number;
}

/** A section of an account. */
export interface ChapterView {
  /** Its heading. */
  title: string;
  /** Its lines. */
  lines: Array<LineView>;
}

/** One condition of a task. */
export interface Check {
  text: string;
  /** `holds` if it is met, `pending` if it is not met yet, `violated` for a broken rule. */
  status: VerdictName;
  /** The current value of the quantity that it constrains, if any. */
  current: number | null;
}

/** Every condition that a task checks, with its state in what is open. */
export interface Checklist {
  /** The clauses of the task's condition. */
  goals: Array<Check>;
  /** The restrictions on how the goals are reached. */
  rules: Array<Check>;
  /** True if the task is solved. Always false for a program task, which needs a search. */
  solved: boolean;
  /** An explanation of the first broken rule; null if there is none, and for a program task. */
  refused: string | null;
}

/** Logical clocks that can be read at the events of any run. In a link: `lamport.vector.hidden`. */
export interface Clocks {
  lamport?: boolean;
  vector?: boolean;
  hybrid?: boolean;
  /** True if the timestamps are hidden, to be worked out first. */
  hidden?: boolean;
}

/** A column heading. */
export interface ColumnView {
  /** A word or a digit. */
  title: string;
}

/** The next step. */
export interface Coming {
  /** Virtual time, in microseconds. */
  time: number;
  /** The message that will be delivered, or lost at its receiver. */
  message: string | null;
  /** The timer that will fire. */
  timer: string | null;
  /** The process at which it will happen. */
  process: number | null;
  /** False if it changes nothing, like a message that is ignored. */
  matters: boolean;
  /** True if it violates a property that holds so far. */
  violates: boolean;
}

/**
 * A command for what is open, as the page, the embed's script interface and the tests send it. Whatever can be done
 * with a mouse can be done with one of these.
 */
export type Command =
  | { open: { link: string } }
  | { mend: { link: string } }
  | { step: { steps: number } }
  | { back: { steps: number } }
  | {
      seek: {
        /** The step to go to. */
        step: number;
      };
    }
  | {
      act: {
        /** The intervention, without its step. */
        act: string;
      };
    }
  | "undo"
  | "redo"
  | {
      until: {
        /** The condition to stop at. */
        until: Until;
        /**
         * The most steps that are taken: a longer search is asked for piece by piece, so that it
         * can be shown and broken off.
         */
        steps: number;
      };
    }
  | {
      explore: {
        sought?: Sought;
        /** The fault budget. */
        faults: Faults;
        /** How many more configurations are visited before the answer comes. */
        more: number;
      };
    }
  | { search: { sought?: Sought; round: Round } }
  | { assume: { assumed: Assumed } }
  | { fail: { row: number } }
  | {
      foresee: {
        /** True to look for a choice that keeps the run undecided. */
        advise: boolean;
      };
    }
  | {
      retry: {
        /** The property's name in scripts. */
        property: string;
        step: number;
      };
    }
  | {
      redeliver: {
        message: string;
        /** The new step of its arrival. */
        step: number;
      };
    }
  | {
      send: {
        from: number;
        to: number;
        /** The step that sends it; any number beyond the last for the end of the run. */
        sent: number;
        /** The step in which it arrives, counted with the one that sends it. */
        arrival: number;
      };
    }
  | {
      possible: {
        /** The interventions, as `act` takes them. */
        acts: Array<string>;
      };
    }
  | { judge: { conditions: Array<string> } }
  | {
      attempt: {
        /** The link, with its task. */
        task: string;
      };
    }
  | {
      checklist: {
        /** The link, with its task. */
        task: string;
      };
    }
  | {
      pose: {
        /**
         * The step after which the task begins, or for an overlay the number of acts before it; null for the step
         * before the first intervention.
         */
        from: number | null;
      };
    }
  | {
      outcome: {
        /** The step up to which it goes on; null for its end. */
        until: number | null;
      };
    }
  | {
      compare: {
        /** The number of the first branch. */
        left: number;
        /** The number of the second branch. */
        right: number;
      };
    }
  | "matrix"
  | "sideBySide"
  | "keep"
  | {
      restore: {
        /** The answer to `keep`. */
        kept: string;
      };
    }
  | { branch: { branch: number } }
  | { note: { text: string } }
  | {
      set: {
        /** The parameter's name in a link. */
        parameter: string;
        value: string;
      };
    }
  | { speak: { language: Language } }
  | {
      events: {
        from: number;
        /** The step after the last. */
        to: number;
      };
    }
  | {
      draw: {
        /** The run; null for the open one. */
        link: string | null;
        /** The last step to draw of a run that is given as a link; null for the one in the link. */
        step: number | null;
        /** How it is drawn. */
        figure: Figure;
      };
    }
  | {
      link: {
        /** True for the packed form, which is shorter after many interventions; false for the readable one. */
        packed: boolean;
      };
    }
  | {
      export: {
        /** The format of the file. */
        format: Format;
        /** How a diagram in it is drawn. */
        figure: Figure;
      };
    }
  | { import: { text: string } }
  | "list"
  | "look"
  | { overlay: OverlayCommand }
  | { program: { source: string } };

/** Statistics of one of the overlays that are compared. */
export interface ComparedView {
  /** Its name in links. */
  name: string;
  /** Its name in words. */
  title: string;
  /** A histogram: how many lookups took 0, 1, 2, ... hops. */
  hops: Array<number>;
  /** How many lookups have ended. */
  lookups: number;
  /** The mean number of hops, in thousandths. */
  mean: number;
  /** The distance travelled relative to the direct one, in thousandths. */
  stretch: number;
  /** The mean number of entries in a node's tables, in thousandths. */
  state: number;
  /** The mean number of messages per lookup, in thousandths. */
  messages: number;
  /** Lookups that met a dead node. */
  delayed: number;
  /** Lookups that did not find the live owner of the key. */
  failed: number;
  /** Maintenance traffic under churn, in thousandths of a byte per node and second. */
  upkeep: number;
  /** Lookup traffic, in the same unit. */
  looking: number;
  /** The memory that the tables take here, without churn. */
  bytes: number;
  /** The route of the open lookup's key in this overlay. */
  path: Array<number>;
}

/** Two branches compared after the same number of steps. The shorter one is extended to be compared. */
export interface Comparison {
  /** The last step that they have in common; null if they begin differently. */
  same_until: number | null;
  /** The one. */
  left: Side;
  /** The other. */
  right: Side;
}

/** A measure over the time of a run, beside the bound that is promised for it. All numbers are in microseconds. */
export interface CurveView {
  /** What is measured, in words. */
  title: string;
  /** (virtual time, value) in order. Each value is the largest since the point before. */
  points: Array<[number, number]>;
  bound: number;
  /** The virtual time from which on the bound is promised. */
  since: number;
  /** How the bound comes about, in words. */
  promised: string;
}

/** The kind of an operation. */
export type Deed =
  | "read"
  | "write"
  | "append"
  | "add"
  | "swap"
  | "miss"
  | "enqueue"
  | "dequeue"
  | "acquire"
  | "release";

/** An entry of a table. */
export interface EntryView {
  /** The node that it names; null if it is empty. */
  node: number | null;
  /** The prefix of the identifier that it shares with the owner of the table. */
  shared: string;
  /** The first digit that differs. */
  digit: string;
  /** Some of the following digits. */
  rest: string;
  /** True if the named node is up. */
  up: boolean;
  /** True in the column of the owner's own digit, which needs no entry. */
  own: boolean;
}

/** The kind of a step. */
export type EventKind = "start" | "deliver" | "lost" | "timer" | "choose" | "act" | "refused" | "idle";

/** An event: what happened in one step. */
export interface EventView {
  /** The step. */
  step: number;
  /** Virtual time, in microseconds. */
  time: number;
  kind: EventKind;
  /** Where it happened. */
  process: number | null;
  /** The event in a sentence. */
  text: string;
  /** The message that arrived or was lost. */
  received: Passage | null;
  /** The messages that were sent. */
  sends: Array<Passage>;
  /** The value that the process decided. */
  decided: number | null;
  /** The value that the process proposed. */
  proposed: number | null;
  /** Why the process ignored it. */
  ignored: string | null;
  /**
   * Its direct predecessors in the happened-before order: the last step of the same process, and the one that sent
   * the message.
   */
  causes: Array<number>;
  /** Its Lamport time. */
  lamport: number;
  /** Its timestamp, if the protocol has logical clocks. */
  clock: number | null;
  /** The reading of its process's clock, in microseconds, if that is not the virtual time. */
  reading: number | null;
  /** The change of the process's status, if there was one. */
  turn: Turn | null;
  /** The processes that were partitioned from all others; empty if all links were healed. */
  cut_off: Array<number> | null;
  /** The processes that became Byzantine. */
  turned: Array<number>;
}

/** Events of one branch. */
export interface Events {
  /** The number of the branch. */
  branch: number;
  /** The step of the first event in the list. */
  from: number;
  /** The events, one a step. */
  events: Array<EventView>;
}

/** The expected verdict on a property. */
export interface Expectation {
  /** The property's name in scripts. */
  lane: string;
  /** The property's name in words. */
  title: string;
  verdict: VerdictName;
}

/** The progress of a search, or its result. */
export interface Explored {
  /** How many configurations were visited. */
  configurations: number;
  /** The depth that was reached, in steps. */
  steps: number;
  /** The result in words; null while the search goes on. */
  told: string | null;
  /** The run that was found: interventions as `act` takes them. */
  way: string | null;
  /** True if that run violates nothing, but cannot make progress any more. */
  is_stuck: boolean;
  /** True if the search can go on for a shorter run. */
  goes_on: boolean;
}

/** How one protocol fares. */
export interface FailureCell {
  /** The protocol's name in words. */
  protocol: string;
  /**
   * `holds` if the other processes finish, `pending` if they wait in vain, `violated` if a property is; null if no
   * process of the protocol fails in this way.
   */
  fate: VerdictName | null;
  /** What was tried, and its result, in words. */
  told: string;
  /** A run that shows it. */
  link: string;
}

/** How a process may fail, from the weakest assumption to the strongest. Each model includes those below it. */
export type FailureModel = "any" | "amnesia" | "recovery" | "omission" | "stop" | "correct";

/** A failure model, and how each protocol fares when one process fails in that way. */
export interface FailureRow {
  title: string;
  about: string;
  /** How many processes are needed in theory to tolerate one such failure. */
  needed: string;
  cells: Array<FailureCell>;
}

/** The fault budget of a search. Messages may always be late or lost. */
export interface Faults {
  /** How many crashes with recovery. */
  crashes: number;
  /** How many timers may fire. */
  timeouts: number;
  /** How many messages may be duplicated. */
  duplicates: number;
  /** How often one process may lie. */
  lies?: number;
}

/** A labelled value. */
export interface Field {
  /** Its label, in words. */
  name: string;
  /** Its present value. */
  value: string;
  /** The proposed value in it, for its colour and shape. */
  mark: number | null;
  /** True if this step changed it. */
  changed: boolean;
  /** Its value before this step, if that changed it. */
  was: string | null;
}

/** How a space-time diagram is drawn as a picture. */
export interface Figure {
  /** The horizontal axis. */
  axis?: Axis;
  /** Light or dark colours. */
  shade?: Shade;
  /** True for a thumbnail, which has no words but names. */
  small?: boolean;
  /** The clocks whose timestamps stand at the events. */
  clocks?: Clocks;
}

/** An exported file. */
export interface File {
  /** A suitable file name. */
  name: string;
  /** The media type. */
  media: string;
  content: FileContent;
  /** What to know about it, in words. */
  remark: string | null;
}

/** The content of a file. */
export type FileContent = { text: string } | { bytes: Array<number> };

/** A run that a search found. */
export interface Finding {
  /** What was found, in words. */
  told: string;
  /** The interventions that lead there, as `act` takes them. */
  way: string;
  /** The number of those interventions. */
  steps: number;
  /** Why the property is violated. */
  why: string;
  /** The faults in the run, a sentence each; of many the most unusual, and their number. Late messages are not listed. */
  faults: Array<string>;
  /** True if the same steps violate nothing once the broken rule of the algorithm is restored. */
  is_rule_at_fault: boolean;
}

/** The format of an exported file. */
export type Format = "json" | "text" | "mermaid" | "plantuml" | "svg" | "png" | "html" | "edn";

/** The decision if this process is silent and nobody intervenes again. */
export interface Future {
  /** The silent process; null if there is none. */
  silent: number | null;
  /** The value that is decided first; null if there is no decision for long. */
  value: number | null;
  /** The interventions that bring it about, as `act` takes them; null if none are needed. */
  act: string | null;
}

/** All protocols and their scenarios. */
export interface Gallery {
  /** The first scenarios for newcomers: (protocol, scenario). */
  start: Array<[string, string]>;
  /** The protocols. */
  protocols: Array<ProtocolView>;
  /** The overlays, which are opened by links as runs are. */
  overlays: Array<ProtocolView>;
  /** Histories of operations, which are opened by links as well. */
  histories: ProtocolView;
  /** Search terms. */
  subjects: Array<Subject>;
}

/** A quorum that a process is gathering. */
export interface Gathering {
  /** The kind of answer, in words. */
  title: string;
  /** The processes that answered. */
  have: Array<number>;
  /** The size of the quorum. */
  need: number;
  /** The proposed value that they support. */
  mark: number | null;
}

/** A lookup that is forwarded by hand. */
export interface HandView {
  /** The node that holds it. */
  at: number;
  /** How many digits of the key the holder shares. */
  shared: number;
  /** The next digit of the key. */
  next: string;
  /** True if the lookup has ended. */
  over: boolean;
  /** How many hops the overlay itself takes from the same start. */
  usual: number;
}

/** The type of the objects that clients share. */
export type HistoryObject = "register" | "queue" | "lock";

/** A replica of the log. */
export interface HolderView {
  /** The process. */
  process: number;
  /** Its role, in words. */
  part: string;
  /** True for the leader. */
  leads: boolean;
  /** Its low and high water marks: it accepts entries above the first and up to the second. */
  room: [number, number];
}

/** What one replica has at one place. */
export interface HoldingView {
  /** The entry in words; null if it has none. */
  what: string | null;
  /** The proposed value in it, for its colour and shape. */
  mark: number | null;
  /** The term of the entry, if logs can diverge. */
  term: number | null;
  /** How many stages the entry has passed. */
  stage: number;
  /** The quorums being gathered: (index of the stage, votes). */
  votes: Array<[number, Gathering]>;
  /** A remark in words. */
  note: string | null;
}

/** A hop of a lookup. */
export interface HopView {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** The routing rule, as in code: `table`, `leaf-set`, `rare`, `finger`, `bucket`, ... */
  rule: string;
  /** The rule and its reason, in a sentence. */
  why: string;
  /** How many digits of the key the receiver shares, or bits where there are no digits. */
  shared: number;
  /** The entry that was used in the sender's tables: (table, row, column). */
  used: [number, number, number] | null;
  /** The distance, in thousandths of a unit. */
  distance: number;
}

/** A request that a process accepts. */
export interface InputView {
  /** Its verb in links: `propose`. */
  name: string;
  /** Its name in words. */
  title: string;
  /** The label of its argument, in words, if it takes one. */
  number: string | null;
  /** The maximum of its argument. */
  high: number;
  /** True if its argument is a process. */
  is_process: boolean;
}

/** A value in a history. */
export type Item = "nothing" | { number: number } | { text: string };

/** The state of a condition. */
export interface Judgement {
  /** True if it holds. */
  met: boolean;
  /** For a condition that counts something: (present number, required number). */
  progress: [number, number] | null;
}

/** The history of operations that is open, with its verdicts. */
export interface LabView {
  title: string;
  about: string;
  /** The name of the built-in history, as long as nothing was changed. */
  scenario: string | null;
  /** The link of exactly this: the fragment, `#` included. */
  link: string;
  object: HistoryObject;
  /** The initial value of each register. */
  initial: Item;
  operations: Array<OperationView>;
  /** Names of the clients that have one. */
  clients: Array<string>;
  /** False for files that are too large to draw, or about other objects. They have verdicts only. */
  is_drawn: boolean;
  /** The operations that contradict each other, where `is_drawn` is false. */
  listed: Array<string>;
  /** When each value had to be current, if there is one register and all values differ. */
  zones: Array<ZoneView>;
  /** The beginning of the order that the reader proposes, as indexes of `operations`. */
  proposed: Array<number>;
  /** The verdicts; that on the proposed order comes last. */
  lanes: Array<OrderView>;
  /** Verdicts on weaker consistency models, for registers. */
  weaker: Array<OrderView>;
  can_undo: boolean;
  can_redo: boolean;
}

/** A property with its verdict. */
export interface Lane {
  /** Its name in scripts: `agreement`. */
  name: string;
  /** Its name in words. */
  title: string;
  verdict: VerdictName;
  /** The verdict in words. */
  verdict_title: string;
  /** The reason, in a sentence. */
  why: string;
  /** The evidence: steps that prove the verdict. */
  witness: Array<number>;
  /** The changes of the verdict: (first step, verdict). */
  strip: Array<[number, VerdictName]>;
  /** The history of operations that it judges, as a link under which it can be edited. */
  history: string | null;
}

/** A property of the overlay with its verdict. */
export interface LaneView {
  /** Its name in code. */
  name: string;
  /** The property, in words. */
  title: string;
  status: VerdictName;
  /** The reason, in a sentence. */
  why: string;
  /** The act that shows the evidence: `route.3.9f2c...`. */
  witness: string | null;
}

/** A language of the page. */
export type Language = "en" | "zh-Hans";

/** A replicated log as each replica holds it. Every entry advances through the same stages. */
export interface LedgerView {
  /** The kind of log, in words. */
  title: string;
  /** The stages in order, in words. */
  stages: Array<string>;
  /** The replicas. */
  holders: Array<HolderView>;
  /** The entries in order. */
  rows: Array<RowView>;
  /** The place of the entry that is worked on. */
  focus: number | null;
  /** True if the logs can diverge. They are compared by the terms of their entries. */
  parts: boolean;
  /** What the protocol calls a term, in words; empty if logs cannot diverge. */
  number: string;
}

/** A line of an account. */
export interface LineView {
  /** The process that the line is about. */
  who: number | null;
  /** The line. */
  text: string;
  /** The proposed value in it, for its colour and shape. */
  mark: number | null;
}

/** One direction of a link. */
export interface LinkView {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** How well it works. */
  quality: QualityView;
}

/** Message counts by sender, receiver and kind, up to one step. */
export interface Matrix {
  /** The step. */
  step: number;
  /** The kinds of messages: (as in code, in words). */
  kinds: Array<[string, string]>;
  /** The cells that are not empty. */
  cells: Array<Cell>;
  /** The message complexity, if the protocol's paper gives it. */
  tariff: TariffView | null;
}

/** Statistics of lookups. */
export interface MeasureView {
  /** How many there were. */
  lookups: number;
  /** Delivered to the owner of the key. */
  right: number;
  /** Delivered to another node. */
  wrong: number;
  /** Dropped, lost or given up. */
  failed: number;
  /** A histogram: how many lookups took 0, 1, 2, ... hops. */
  hops: Array<number>;
  /** The distribution of hops that a paper gives for this setting. */
  published: PublishedView | null;
  /** The mean number of hops, in thousandths. */
  mean: number;
  /** The distance travelled relative to the direct one, in thousandths. */
  stretch: number;
  /** How many timeouts occurred. */
  timeouts: number;
  /** The mean number of entries in a node's tables, in thousandths, from a sample. */
  state: number;
  /** Messages by kind. */
  traffic: Array<TrafficView>;
  /** Bandwidth of a node, by role. */
  rates: Array<RateView>;
}

/** A message that a Byzantine process can replay. */
export interface Memento {
  /** Its name: `2-4`. */
  id: string;
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** Its kind in words. */
  title: string;
  /** Its content in words. */
  text: string;
}

/** A message in transit. */
export interface MessageView {
  /** Its name: `2-4`. */
  id: string;
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** Its kind, as in code: `prepare`. */
  kind: string;
  /** Its kind in words. */
  title: string;
  /** Its content in words. */
  text: string;
  /** The proposed value that it carries. */
  mark: number | null;
  /** When it was sent, in microseconds. */
  sent: number;
  /** When it arrives, in microseconds. */
  due: number;
  /** True if it is held back by hand. */
  held: boolean;
  /** The step that sent it. */
  sent_step: number;
  /** True if a Byzantine process forged it or sent it out of turn. */
  forged: boolean;
  /** What can be forged in it, if its sender is Byzantine. */
  parts: Array<Part>;
}

/** A way to search at random. */
export type Method = "beam" | "walks" | "episodes";

/** A paper's place in the history of the field. */
export interface MilestoneView {
  year: number;
  /** What the paper asked or found, in a sentence. */
  idea: string;
  /** Its authors and its title. */
  paper: string;
  /** What shows it. */
  play: Play;
}

/** A mistake in a program. */
export interface MistakeView {
  /** From 1. */
  line: number;
  /** From 1, in characters. */
  column: number;
  /** What is wrong, and what to write instead. */
  text: string;
}

/** The state of a node. */
export interface NodeView {
  /** Its number. */
  node: number;
  /** Its identifier, in hexadecimal. */
  id: string;
  /** Its position, in thousandths of a unit. */
  place: [number, number];
  /** True if it is up. */
  up: boolean;
  /** Its roles, in words: joined, joining, unit leader, ... */
  roles: Array<string>;
  /** Its tables, as the paper draws them. */
  tables: Array<TableView>;
}

/** A note at a step. */
export interface Note {
  /** The step. */
  step: number;
  /** The text as its author typed it, never markup. */
  text: string;
}

/** An operation of a client. As text it is `1.w5.10-25`: client 1 wrote 5 from 10 to 25. */
export interface OperationView {
  client: number;
  start: number;
  /** When it returned; null if its outcome is unknown. */
  end: number | null;
  /** The index of its object. */
  of: number;
  deed: Deed;
  /** The value that it wrote or returned. */
  value: Item;
  /** The expected value of a compare-and-set. */
  expected: Item;
  /** The same in words. */
  told: string;
  /** The results with which the history stays linearizable, in increasing order. */
  may_return: Array<Item>;
}

/** A verdict on a history under one consistency model. */
export interface OrderView {
  /** Its name in conditions. */
  name: string;
  title: string;
  status: VerdictName;
  why: string;
  /** A legal order of the operations, as indexes of the history; empty if there is none. */
  order: Array<number>;
  /** Operations that no legal order explains. */
  conflict: Array<number>;
}

/** What the run shows if it goes on by itself. */
export interface Outcome {
  /** The step at which this is so. */
  step: number;
  /** The decisions and the properties, in words. */
  told: string;
  /** The value that was decided, if it is only one. */
  decided: string | null;
  /** The process that decided first. */
  first: string | null;
}

/** The identifiers and positions of all nodes. Index `i` of each list is node `i`, in ring order. */
export interface OutlineView {
  /** The 32 highest bits of the identifiers. */
  ids: Array<number>;
  /** The horizontal positions, in thousandths of a unit. */
  xs: Array<number>;
  /** The vertical positions. */
  ys: Array<number>;
}

/** The valence of a run: which value is decided, for each process that may be silent from now on. */
export interface Outlook {
  /** Empty once a process has decided, or if none ever will. */
  futures: Array<Future>;
  /**
   * How many fair rounds have passed without a decision. In each, all messages that were in transit at its beginning
   * arrived, and every process took a step.
   */
  rounds: number;
  /** The step up to which the run goes on until somebody has to choose who is silent, or a process decides. */
  until: number;
  /** True if it is about the next answer of a store instead of a decision. */
  is_answer: boolean;
  /** The choice that keeps the run bivalent, as an index of `futures`, if it was asked for and there is one. */
  advice: number | null;
}

/** What an overlay answers. */
export type OverlayAnswer =
  | { view: OverlayView }
  | { outline: OutlineView }
  | { node: NodeView }
  | {
      compared: {
        work: WorkView | null;
        /** How many nodes each of them has. */
        nodes: number;
        /** What was measured so far, an overlay each. */
        overlays: Array<ComparedView>;
      };
    };

/** A command for an open overlay. Those of `Command` work for overlays too. */
export type OverlayCommand =
  | { advance: { budget: number } }
  | "cancel"
  | "outline"
  | { look: { node: number } }
  | {
      compare: {
        /** How many of a thousand nodes die before the lookups. */
        dead: number;
        lookups: number;
        /** If nodes come and go, how long one is up on average, in seconds; 0 if they are at rest. */
        session?: number;
        /** How long they come and go, in seconds of virtual time. */
        time?: number;
      };
    };

/** An overlay at the present moment. */
export interface OverlayView {
  /** The overlay's name in links: `pastry`, `one-hop`, `chord`, `kademlia`. */
  name: string;
  /** What it is called. */
  title: string;
  /** What there is to see in it. */
  about: string;
  /** The rules of the overlay that are switched off. */
  broken_rules: Array<BrokenRule>;
  /** The paper that describes it. */
  paper: string;
  /** The link of exactly this: the fragment, `#` included. */
  link: string;
  /** What is wrong with the link that it was opened by, if only a part of it could be read. */
  warnings: Array<string>;
  parameters: Array<ParameterView>;
  /** How many nodes there are, those that are down included. */
  nodes: number;
  /** How many nodes are up. */
  live: number;
  /** A bit per node, the lowest of the first byte first: 1 if it is up. */
  up: Array<number>;
  /** The nodes that drop what they should forward. */
  droppers: Array<number>;
  /** The progress of the job under way, if one takes long. */
  work: WorkView | null;
  /** True if a comparison is under way beside it. `advance` goes on with both. */
  comparing: boolean;
  /** Virtual time, in microseconds. */
  now: number;
  /** How many messages and timers were handled. */
  events: number;
  /** The memory that all routing tables take here, in bytes. */
  bytes: number;
  /** True if there is a gesture to undo. */
  can_undo: boolean;
  /** True if there is a gesture to redo. */
  can_redo: boolean;
  /** The verbs that this overlay knows: `kill`, `move`, ... */
  verbs: Array<string>;
  /** The properties with their verdicts. */
  lanes: Array<LaneView>;
  /** The last lookup made by hand. */
  route: RouteView | null;
  /** The present holder of that lookup, if it is forwarded by hand. */
  hand: HandView | null;
  /** Statistics of all lookups since the last change. */
  measured: MeasureView;
  /** The same statistics over virtual time, the oldest first. */
  samples: Array<SampleView>;
  /** The slices and units of the ring, in One-Hop. */
  arcs: Array<ArcView>;
  /** The dissemination of the last membership event, where the overlay tells all nodes: who told whom. */
  wave: Array<WaveView>;
  /**
   * The fewest adjacent nodes whose simultaneous failure may break delivery, if the paper gives a bound: half of
   * `|L|` in Pastry.
   */
  breaking: number | null;
}

/** The topic of a parameter, by which they are grouped. */
export type ParameterGroup = "basics" | "algorithm" | "lookups" | "network" | "timing" | "failures" | "churn";

/** A parameter of the scenario. */
export interface ParameterView {
  /** Its name in links. */
  name: string;
  /** Its name in words. */
  title: string;
  /** Its effect, in words. */
  help: string;
  group: ParameterGroup;
  /** Its value as in a link. */
  value: string;
  /** Its default value. */
  usual: string;
  /** The allowed values: (as in a link, in words); empty for a number. */
  options: Array<[string, string]>;
  /** True for a switch: `options` has its two values, off first. */
  flag: boolean;
  /** The minimum, for a number. */
  low: number;
  /** The maximum, for a number. */
  high: number;
  /** True if its number is in thousandths, which people read and type in percent. */
  per_mille: boolean;
  /** True for a text. */
  text: boolean;
}

/** A part of a message that a Byzantine sender can forge. */
export interface Part {
  /** Its name in links. */
  name: string;
  /** Its name in words. */
  title: string;
  /** Its present value, if that is a number. */
  value: number | null;
  /** The values that it can take, by number; empty if it takes any number. */
  options: Array<string>;
  /** The signer, if that is not the sender. Then it cannot be forged. */
  sealed: number | null;
}

/** A message at its sender or receiver. */
export interface Passage {
  /** Its name: `2-4`. */
  id: string;
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** Its kind, as in code. */
  kind: string;
  /** Its content in words. */
  text: string;
  /** The proposed value that it carries. */
  mark: number | null;
  /** The step that sent it. */
  sent_step: number;
  /** Why it was lost at this end, in words, if it was. */
  lost: string | null;
  /** True if a Byzantine process forged it or sent it out of turn. */
  forged: boolean;
}

/** Something to play. */
export type Play = { lesson: string } | { link: string };

/** A task as its author could set it: the open run is its solution. */
export interface Posed {
  /** The link at which the task begins. */
  start: string;
  /** How many steps of the run come before the task; of an overlay, how many acts. */
  from: number;
  /** The moments at which it could begin: (as in `from`, in words). */
  begins: Array<[number, string]>;
  /** How many interventions the solution has. */
  acts: number;
  /** How many of them are crashes. */
  crashes: number;
  /** True if they change the timing alone. */
  only_timing: boolean;
  /** What holds now, and can be asked for. */
  aims: Array<Aim>;
}

/** Whether a process is running. */
export type ProcessStatus = "up" | "paused" | "crashed" | "stopped";

/** A process. */
export interface ProcessView {
  /** Its number. */
  id: number;
  /** Its name. */
  name: string;
  status: ProcessStatus;
  /** Its status in words. */
  status_title: string;
  /** Its horizontal position, 0 to 1000. */
  x: number;
  /** Its vertical position, 0 to 1000. */
  y: number;
  /** The reading of its clock, in microseconds. */
  clock: number;
  /** The offset of that clock, in microseconds. */
  clock_offset: number;
  /** The drift of that clock, in parts per million. */
  clock_drift: number;
  /** The most important values of its state. */
  glance: Array<Field>;
  /** Its volatile state. */
  state: Array<Field>;
  /** Its stable state. */
  stable: Array<Field>;
  /** Its pending timers. */
  timers: Array<TimerView>;
  /** The possible outcomes of its next random choice, in words; empty if it makes none. */
  choices: Array<string>;
  /** The quorum that it is gathering. */
  gathering: Gathering | null;
  /** The value that it decided. */
  decided: number | null;
  /** If it will crash during its next event: after how many effects. */
  doomed: number | null;
  /** Its failure model. */
  fails: FailureModel;
  /** True if it is or was Byzantine. No property covers it. */
  traitor: boolean;
  /** Its present Byzantine behaviour: (as in a link, in words). */
  conduct: [string, string] | null;
  /** The messages that it can replay, the oldest first. */
  seen: Array<Memento>;
}

/** The program that the processes run, if it can be read and changed. */
export interface ProgramView {
  source: string;
  /** What keeps it from running. */
  mistakes: Array<MistakeView>;
  /** Probable mistakes that do not keep it from running. */
  warnings: Array<MistakeView>;
  /** The first and the last line that the last step ran, from 1. */
  ran: [number, number] | null;
}

/** One protocol of the gallery. */
export interface ProtocolView {
  /** Its name in links. */
  name: string;
  /** Its name in words. */
  title: string;
  /** Its purpose, in a sentence. */
  about: string;
  /** The paper that it follows. */
  paper: string;
  /** Its scenarios. */
  scenarios: Array<ScenarioView>;
  /** Its papers' places in the tour of the field. */
  milestones: Array<MilestoneView>;
  /** The link of a program that does the same and lacks one idea, for who wants to write it. */
  exercise: string | null;
}

/** Values from a figure of a paper. */
export interface PublishedView {
  /** The figure, in words. */
  source: string;
  /** The values, in ten thousandths. */
  values: Array<number>;
}

/** Link quality as it is set. Probabilities are in thousandths. */
export interface QualityView {
  /** The probability that a message is lost. */
  loss: number;
  /** The probability that a message arrives twice. */
  duplicate: number;
  /** The probability that later messages overtake one. */
  reorder: number;
  /** The latency added to that of the distance, in milliseconds. */
  slow: number;
}

/** The bandwidth of a node of one role, in thousandths of a byte per second. */
export interface RateView {
  /** The role, in words. */
  role: string;
  measured: number;
  /** The paper's prediction. */
  formula: number;
  /** The formula of that prediction. */
  text: string;
}

/** One round of a search that widens step by step. Its result depends only on where the search begins. */
export type Round =
  | { exhaustive: { faults: Faults; most: number } }
  | { random: { method: Method; limits: Faults; from: number; work: number } };

/** A lookup, hop by hop. */
export interface RouteView {
  /** The node that started it. */
  from: number;
  /** The key, in hexadecimal. */
  key: string;
  /** The 32 highest bits of the key. */
  at: number;
  /** The bits per digit of identifiers; null if they are not compared by digits. */
  bits: number | null;
  /** How many digits of the key the first node shares. */
  shared: number;
  /** The hops in order. */
  hops: Array<HopView>;
  /** The node at which it ended. */
  end: number;
  /** How it ended, in words. */
  outcome: string;
  /** True if it ended at the owner of the key. */
  right: boolean;
  /** The owner of the key: the live node that is responsible for it. */
  owner: number | null;
  /** The distance travelled, in thousandths of a unit. */
  travelled: number;
  /** The direct distance to where it ended. */
  direct: number;
  /** How many timeouts occurred. */
  timeouts: number;
  /** How many messages it took, those without an answer included. */
  messages: number;
}

/** One place of the log. */
export interface RowView {
  /** The place. */
  place: number;
  /** What each replica has there, in the order of `holders`. */
  cells: Array<HoldingView>;
}

/** Statistics of an interval of virtual time. */
export interface SampleView {
  /** Its end, in microseconds. */
  until: number;
  lookups: number;
  /** Lookups that failed or were delivered to another node. In One-Hop, those whose first attempt failed. */
  failed: number;
  /** The mean number of hops, in thousandths. */
  hops: number;
  /** Bytes sent by all nodes. */
  bytes: number;
  /** How many nodes were up at its end. */
  live: number;
}

/** One scenario of the gallery. */
export interface ScenarioView {
  /** Its name in scripts. */
  name: string;
  /** Its name in words. */
  title: string;
  /** What there is to see, in a sentence. */
  about: string;
  /** The idea that it illustrates, in words. */
  idea: string;
  /** Its link, at its beginning: the fragment, `#` included. */
  link: string;
  /** The step at which it shows what is expected. */
  until: number;
  /** The verdicts that are expected there. */
  expect: Array<Expectation>;
  /** The rules of the algorithm that are switched off: (parameter, value), as in a link. */
  broken: Array<[string, string]>;
}

/** One moment of a story. */
export interface SceneView {
  /** What there is to see. */
  about: string;
  /** The link of the run at this moment. */
  link: string;
  ledger: LedgerView;
}

/** The runs and properties that a round covers, besides its fault budget. */
export interface Scope {
  /** True if the processes run a user's program. */
  is_program: boolean;
  /** True if that program has buttons, which only random rounds press. */
  has_buttons: boolean;
  /** True if no message is lost. */
  is_lossless: boolean;
  /** The program's properties that are not searched for violations, as a list in words. */
  unchecked: string;
}

/** The result of a round. */
export interface Searched {
  /** How many configurations were visited. */
  configurations: number;
  /** How many searches at random were made. */
  samples: number;
  /**
   * If the search was exhaustive: the largest fault budget under which nothing is violated, with 255 for a kind of
   * fault that changes nothing.
   */
  excluded: Faults | null;
  /** True if processes could be asked for something, which an exhaustive search does not do. */
  omits_requests: boolean;
  /** True if an exhaustive search gave up because its memory was full. */
  is_full: boolean;
  /** The properties that were searched for violations, as a list in words. */
  properties: string;
  /** What else an exhaustive search without a violation found, in words. */
  besides: string;
  /** The interventions that lead to the run without progress that `besides` mentions, if it does. */
  stuck: string | null;
  finding: Finding | null;
  /** If the search was random: its fault budget, with 255 for a kind of fault that cannot occur. */
  sampled: Faults | null;
  scope: Scope;
  /** The handlers of a user's program that did not run. */
  unreached: Array<string>;
}

/** Light or dark drawing colours. */
export type Shade = "light" | "dark";

/** One of two branches that are compared. */
export interface Side {
  branch: BranchView;
  /** The first event that differs, in a sentence; null if the branch ends before. */
  parts_with: string | null;
  /** The step at which it is compared. */
  step: number;
  /** Virtual time at that step, in microseconds. */
  time: number;
  /** How many messages were sent. */
  messages: number;
  /** The properties with their verdicts at that step. */
  lanes: Array<Lane>;
  /** The decisions up to that step: (process, value). */
  decided: Array<[number, number]>;
}

/** The target of a search. */
export type Sought = "violation" | { decision_other_than: number };

/** A topic that people search for. */
export interface Subject {
  /** Its names and abbreviations in both languages, in lower case. */
  names: Array<string>;
  /** What shows it: names of protocols, or `protocol/scenario`. */
  runs: Array<string>;
  /** The lessons about it, by name. */
  lessons: Array<string>;
  /** If it is not in the gallery: that, and what comes closest, in words. */
  missing: string | null;
}

/** A row of a table. */
export interface TableRowView {
  /** The row heading. */
  title: string;
  entries: Array<EntryView>;
}

/** A routing table. */
export interface TableView {
  /** Its name, as in code: `leaf-set`, `routing-table`, `neighbourhood`, `fingers`, `buckets`, ... */
  name: string;
  /** Its name in words. */
  title: string;
  /** Its purpose, in a sentence. */
  about: string;
  /** The column headings. */
  columns: Array<ColumnView>;
  rows: Array<TableRowView>;
}

/** Message complexity: how many messages a request takes without faults. */
export interface TariffView {
  /** By kind: (index in `kinds`, formula, value of the formula here). */
  prices: Array<[number, string, number]>;
  /** The formula of the total. */
  formula: string;
  /** How many requests were made up to this step. */
  requests: number;
}

/** A story as one protocol plays it. */
export interface Telling {
  /** The protocol, in words. */
  title: string;
  /** As many as every other telling of the story has. */
  scenes: Array<SceneView>;
}

/** A pending timer. */
export interface TimerView {
  /** Its name: `2-4`. */
  id: string;
  /** Its purpose, in words. */
  title: string;
  /** When it fires, in microseconds. */
  due: number;
}

/** The messages of one kind. */
export interface TrafficView {
  /** The kind, in words. */
  kind: string;
  messages: number;
  bytes: number;
}

/** A change of a process's status in a step. */
export type Turn = "crash" | "recover" | "pause" | "resume";

/** The condition at which stepping stops. */
export type Until =
  | "decision"
  | "violation"
  | {
      message: {
        /** The kind, as in code: `prepare`. */
        kind: string;
      };
    }
  | {
      field: {
        process: number;
        /** The value's label, in the words of the language spoken. */
        field: string;
        /** The value to wait for; null for any change. */
        value: string | null;
      };
    };

/** The verdict on a property at some step of a run. */
export type VerdictName = "holds" | "pending" | "violated" | "impossible" | "unknown";

/** A run at one step. */
export interface View {
  /** The protocol's name in links. */
  protocol: string;
  /** The lesson about it, by name. */
  lesson: string | null;
  /** What the run is called. */
  title: string;
  /** What there is to see in it. */
  about: string;
  /** The same story under another protocol. */
  beside: Beside | null;
  /** The rules of the algorithm that are switched off. */
  broken_rules: Array<BrokenRule>;
  /** The built-in scenario that it began as. */
  scenario: string | null;
  /** The program of a protocol that a visitor wrote. */
  program: ProgramView | null;
  /** The step that is shown. */
  step: number;
  /** The known length of this branch. The run may go on. */
  steps: number;
  /** The step that the link asked for. */
  target: number;
  /** Virtual time at this step, in microseconds. */
  now: number;
  /** The next step, if there is one. */
  coming: Coming | null;
  /** True if pending events happen in the order of their due times. In an asynchronous schedule any may be next. */
  timed: boolean;
  /** True if nothing more happens without an intervention. */
  quiescent: boolean;
  /** A digest of everything up to this step, 16 hexadecimal digits. */
  digest: string;
  /** The properties with their verdicts. */
  lanes: Array<Lane>;
  /** The processes by number. */
  processes: Array<ProcessView>;
  /** The messages in transit. Of very many, only the next to arrive and those that are held. */
  messages: Array<MessageView>;
  /** How many messages are in transit, unlisted ones included. */
  under_way: number;
  /** The links that the protocol uses, (from, to); empty if each process sends to all others. */
  topology: Array<[number, number]>;
  /** The links that are cut, (from, to). */
  cuts: Array<[number, number]>;
  /** The default quality of a link. */
  quality: QualityView;
  /** The links that have a quality of their own. */
  links: Array<LinkView>;
  /** True if nothing happens by itself, so that messages can be drawn anywhere in the run. */
  by_hand: boolean;
  /** The clocks whose timestamps stand at the events. */
  clocks: Clocks;
  /** The minimum latency of a link, in microseconds. */
  base: number;
  /** The latency per unit of distance, in microseconds. */
  per_unit: number;
  /** The maximum random latency, in milliseconds. */
  jitter: number;
  /** True if links are FIFO. */
  fifo: boolean;
  /** What happened in this step, in one sentence. */
  happened: string;
  /** The branches in the order in which they were made. */
  branches: Array<BranchView>;
  /** True if there is a gesture to undo. */
  can_undo: boolean;
  /** True if there is a gesture to redo. */
  can_redo: boolean;
  /** The link of exactly this run at this step: the fragment, `#` included. */
  link: string;
  /** What to know about this run: an intervention that did not apply, a link of another version. */
  warnings: Array<string>;
  /** The notes that the link carries. */
  notes: Array<Note>;
  /** The parameters of the scenario. */
  parameters: Array<ParameterView>;
  /** The requests that a process accepts. */
  inputs: Array<InputView>;
  /** The timing model as in a link: `timed`, `async`, `gst.300`. */
  schedule: string;
  /** The timing model in words. */
  schedule_title: string;
  /** What a crash erases, as in a link: `stable.lost.kept.lost`. */
  crashes: string;
  /** What a crash erases, in words. */
  crashes_title: string;
  /** The kinds of messages in the run so far: (as in code, in words). */
  kinds: Array<[string, string]>;
  /** The names of proposed values, by number; empty if they are shown as numbers. */
  values: Array<string>;
  /**
   * The Byzantine behaviours that a process can be given: (as in a link, in words). Empty if the protocol has no
   * Byzantine faults.
   */
  conducts: Array<[string, string]>;
  /** How many Byzantine processes are tolerated, if the protocol has such faults. */
  tolerated: number | null;
  /** The replicated log, if the protocol has one. */
  ledger: LedgerView | null;
  /** What the processes are doing together, if the protocol tells it. */
  account: AccountView | null;
  /** A measure over time, if a property is about one. */
  curve: CurveView | null;
}

/** A message that disseminated a membership event. */
export interface WaveView {
  from: number;
  to: number;
  /** When it was sent, in microseconds. */
  sent: number;
  /** When it arrives, in microseconds. */
  arrived: number;
  /** Its purpose, as in code: `report`, `across`, `to unit`, `keep-alive`. */
  kind: string;
}

/** The progress of a job. */
export interface WorkView {
  /** The job, in words. */
  what: string;
  /** The steps done. */
  done: number;
  /** The steps in all, estimated if the number cannot be known. */
  total: number;
  /** True if cancelling keeps what was done. */
  can_cancel: boolean;
}

/** An interval during which a value had to be current. */
export interface ZoneView {
  value: Item;
  from: number;
  to: number;
  /** The same in words. */
  told: string;
}
