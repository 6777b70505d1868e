// Types of <bivalent-run> and of `window.bivalent`, which offer the same.
//
//   import "bivalent-run";
//   import type { BivalentRun } from "bivalent-run";
//
// Generated from element.d.ts and the Rust types of src/wire/.

/** The controls that readers get: none; play, step and track; all of them. */
export type Controls = "none" | "min" | "full";

/** The colours; `auto` follows the surrounding page. */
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
  verdict: VerdictStatus;
  was: VerdictStatus;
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
  /** Playback stopped: at the end, at a violation or a caption, or on request. */
  stop: CustomEvent<Moment>;
  verdict: CustomEvent<VerdictChange>;
  decided: CustomEvent<Decision>;
  /** The light player shows another what-if, counted from 1, or the original (0). */
  "what-if": CustomEvent<{ number: number }>;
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
  view(): Promise<RunView>;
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
  /** The address of the light player's file, relative to the page; null to load the engine at once. */
  player: string | null;
  /** The height to reserve, in pixels; null for a height that depends on the width. */
  height: number | null;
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
  /** Loads the engine now. Resolves when it accepts calls. */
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

/** A named action, which chooses its own target and moment. */
export interface ActionButton {
  /** The name that the `perform` command takes. */
  name: string;
  label: string;
  kind: ActionKind;
}

/** The protocol-specific parts of the row of actions. */
export interface ActionHints {
  /** The label of the button that sends a request; null if the processes accept none. */
  request: string | null;
  /** The protocol's word for its leader, such as `primary`; null if it has none. */
  leader: string | null;
  /** The Byzantine behaviours, the most instructive first: (identifier, explanation). */
  behaviours: Array<[string, string]>;
}

/** The kind of an action, which selects its icon. */
export type ActionKind =
  | "crash"
  | "repair"
  | "drop"
  | "delay"
  | "move"
  | "partition"
  | "byzantine"
  | "request"
  | "lookup"
  | "setting";

/** A what-if with its outcome. */
export interface Alternative {
  what_if: WhatIf;
  /** The link that opens it at its last step, `end`. */
  link: string;
  end: number;
  /** The ending of the original, and its own. */
  endings: [ComparedEnding, ComparedEnding];
  /** The warnings of its run, such as a step that was not possible. */
  warnings: Array<string>;
  /** True if a tick would mislead: the run has warnings, or tries a fix that is not proved. */
  is_inconclusive: boolean;
  /** The search's result, if the what-if is a fix that was judged when the figure was made. */
  fix: JudgedFix | null;
}

/** The what-ifs of a run or history. */
export interface Alternatives {
  /** The link of the original at its last step. */
  original: string;
  all: Array<Alternative>;
}

/** The sentence with which a new run begins. */
export interface Announcement {
  /** The step at which the run opens. */
  step: number;
  /** The run's number and its faults: `Run 2, with p2 down.` */
  text: string;
}

/** The answer to a command. */
export type Answer =
  | { view: RunView }
  | { events: EventBatch }
  | { gallery: Gallery }
  | {
      ran: {
        /** The run at the step where it stopped. */
        view: RunView;
        met: boolean;
      };
    }
  | { possible: Array<string | null> }
  | { searched: RoundResult }
  | { planned: SearchPlan }
  | { refined: ShownFinding }
  | { cause: CheckedCause | null }
  | { graph: GraphView }
  | { matrix: MessageMatrix }
  | { sideBySide: Array<SideBySideRun> }
  | { kept: string }
  | { drawing: string }
  | { link: string }
  | { file: ExportedFile }
  | { figure: FigureFiles }
  | { slides: Array<ExportedFile> }
  | { judged: Array<ConditionResult> }
  | { attempted: TaskAttempt }
  | { checklist: TaskChecklist }
  | { posed: TaskSuggestions }
  | { outcome: RunOutcomeView }
  | { overlay: OverlayAnswer }
  | { lab: HistoryView }
  | "nothing"
  | { mistakes: Array<DiagnosticView> }
  | { alternatives: Alternatives }
  | { invitation: Invitation }
  | { whatIf: WhatIf }
  | { story: Story }
  | { checked: TextCheck };

/** The reason why one operation must come before another. */
export type ArrowCause =
  | "real_time"
  | "program_order"
  | "source"
  | "result"
  | "initial_value"
  | "seen_in_turn"
  | "seen_last"
  | "dequeued_first";

export type ArrowHead = "filled" | "hollow" | "open" | "upperfilled" | "lowerfilled" | "upperopen" | "loweropen";

/** The way in which the diagram treats a message. */
export interface ArrowLabel {
  /** The text on the arrow, if it needs one. */
  text: string | null;
  /**
   * The name of the ballot, term or slot that the message belongs to. Replies of one kind and
   * instance end at one point, where they complete a quorum.
   */
  instance: string | null;
  /** True for an acknowledgement or a heartbeat, which is drawn only as the cause of an event. */
  is_minor: boolean;
  /** True if the message carries only a value, whose name in a figure replaces the text. */
  is_value: boolean;
  /** True if the text is the sender's timestamp. */
  is_timestamp: boolean;
  /** True for the reply to a call, which is dashed. */
  is_reply: boolean;
}

export interface ArrowStyle {
  is_dashed: boolean;
  head: ArrowHead;
  /** The number that `autonumber` gives the arrow. */
  number: string | null;
}

/** The violation of a safety property, or the end of a run in which a liveness property is false. */
export interface BandFailure {
  step: number;
  /** The property's name in scripts. */
  property: string;
  is_liveness: boolean;
  /** The processes whose states make the property false; empty if its witness steps say more. */
  processes: Array<number>;
}

/** The state of a process from one step until its next segment. */
export interface BandSegment {
  step: number;
  process: number;
  status: ProcessStatus;
  /** The text; empty if the band ends here. */
  tokens: Array<BandToken>;
  /** The colour of the band's newest value. */
  colour: number | null;
  /** True if the failed property has read this state. */
  is_outlined: boolean;
}

/** A word or a cell of a band or of an arrow's label. */
export interface BandToken {
  text: string;
  form: TokenForm;
  colour: number | null;
  /** The index of the variable that the token belongs to. */
  variable: number | null;
  change: TokenChange | null;
  /** True for a variable that the property does not read, and for a message's second argument. */
  is_secondary: boolean;
}

/** The bandwidth of a node of one role, in thousandths of a byte per second. */
export interface BandwidthView {
  /** The display name of the role. */
  role: string;
  measured: number;
  /** The bandwidth that the paper predicts, in thousandths of a byte per second. */
  formula: number;
  /** The formula for the predicted bandwidth, as text. */
  text: string;
}

/** The beginning or end of a bar on a process's line. A crash ends a bar too. */
export type BarChange = { open: [BarTone, string] } | "close" | { return: string };

/** The state that a bar stands for. */
export type BarTone = "waiting" | "operation" | "holding" | "error" | "value";

/** A branch of the tree of runs. */
export interface BranchView {
  /** The branch's number. */
  id: number;
  /** The branch that this one forked from. */
  parent: number | null;
  /** The step at which the branch forked from its parent. */
  at: number;
  /** A description of the user actions that created the branch. */
  title: string;
  /** The number of steps simulated so far on the branch. */
  steps: number;
  /** True for the branch that is shown. */
  current: boolean;
}

export type CauseKind = "order" | "crash" | "duplicate" | "lie" | "loss";

/** The appearance of a cell. */
export type CellForm = "plain" | "check" | "badge" | "ringed" | "tentative" | "final";

/** The answer to whether a run meets a challenge. */
export interface ChallengeVerdict {
  /** The step at which the run shows the verdict. */
  step: number;
  is_solved: boolean;
  /** True if the run replays a win with the challenge's repair, which defeats it. */
  is_repaired: boolean;
  /** What has happened in a win, or the reason for a miss. */
  headline: string;
  text: string;
  /** True if the headline of a miss reports a property that has failed. */
  is_failure: boolean;
  /** The processes that the picture of a win marks. */
  ring: Array<number>;
  /** A few words beside the first of those processes, or nothing. */
  callout: string;
  /** The consistency model whose order or conflict the picture of a history shows. */
  model: string;
}

/** The open challenge. */
export interface ChallengeView {
  /** The position in the ladder, from 0. It is past the ladder's steps if only lessons show this one. */
  index: number;
  name: string;
  /** The first half of the title: `Five servers keep one log.` */
  premise: string;
  title: string;
  /** What the picture cannot show. Empty for some challenges. */
  lead: string;
  hint: string;
  /** True if the user runs the algorithm by hand, and every click gets its reason. */
  is_guided: boolean;
  /** The step at which the challenge begins. */
  start: number;
  /** The kinds of move that the picture accepts. */
  gestures: Array<Gesture>;
  click: ProcessClick | null;
  /** The number of moves, between which no time passes. Null if each move plays on. */
  budget: number | null;
  /** The number of moves that the user has made. */
  spent: number;
  /** The step at which time stands still for the user's next move, if there is one. */
  moment: number | null;
  /** True if the picture accepts a move at the current step. */
  accepts_moves: boolean;
  /** The next move of a solution, if it can be made now. */
  next_move: Move | null;
  /**
   * The verdict on the user's moves, which may lie ahead. Null before the first move, and until
   * the run has passed `moment`.
   */
  verdict: ChallengeVerdict | null;
  /** The label of the button that replays this win with a repaired system. */
  repair: string | null;
  /** The settings with which the command `switch`, or the move `setting`, starts that replay. */
  repair_settings: Array<[string, string]>;
  /** The clients' operations so far, if they are among the pictures of a run. */
  history: HistoryView | null;
}

/** The timeout with which a view change begins. */
export type ChangeTrigger = "request" | "view-change";

/**
 * A stop between a move and its result, such as a timeout or an election. Its caption is its title
 * and its reason.
 */
export interface Chapter {
  /** Why it happens. Empty if the algorithm gives no reasons, or if they may be false in this run. */
  reason: string;
  /** The numbers of its rules in the algorithm's list, from 1. */
  rules: Array<number>;
  /** True if a Byzantine process breaks those rules. */
  breaks_rule: boolean;
  /** Identifiers of what the reason explains, which other chapters may share. */
  kinds: Array<string>;
  /** True if it follows the latest move. */
  is_latest: boolean;
}

/** A view change, as far as it concerns one sequence number. */
export interface ChartChange {
  /** The first timeout of a correct replica; null if there was none. */
  trigger: ChangeTrigger | null;
  /** The request whose timer has expired, if only one can be meant. */
  awaited: number | null;
  decision: NewViewChoice;
  /** The prepared request that a wrong decision passes over. */
  lost: number | null;
}

/** The client of a chart's request. */
export interface ChartClient {
  process: number;
  /** The results that have been sent in full: (replica, result). */
  replies: Array<[number, number]>;
  /** The number of matching replies that the client should wait for. */
  needed: number;
  /** The result that it has accepted. */
  accepted: number | null;
}

/** The state that a process has reached in one column. */
export interface ChartMark {
  phase: ChartPhase;
  process: number;
  /** The last step that has changed the mark. */
  step: number;
  /** The request; null for a report of nothing. */
  request: number | null;
  /** The first processes whose votes or replies match, in the order in which they were counted. */
  voters: Array<number>;
  /** For a report: the view in which its request is said to have prepared. */
  prepared_in: number | null;
  note: MarkNote | null;
  /** Another request, which the note is about. */
  other: number | null;
}

/** A message that is worth an arrow. */
export interface ChartMessage {
  /** The message ID: `2-4`. */
  id: string;
  /** The name of the message's kind in links: `pre-prepare`. */
  kind: string;
  /** The column that the message belongs to. */
  phase: ChartPhase;
  /** The process that has signed the message. */
  from: number;
  to: number;
  /** The request; null for a report of nothing. */
  request: number | null;
  /** The step that sent the message. */
  sent: number;
  /** The step in which the message arrived or was lost; `sent` while it is in flight. */
  ended: number;
  fate: Fate;
}

/** A column of a view, from left to right. */
export type ChartPhase = "request" | "report" | "propose" | "pre-prepare" | "prepare" | "commit" | "execute" | "reply";

/** The part of a chart that belongs to one view. */
export interface ChartView {
  view: number;
  /** The change to this view; null if the chart begins in it. */
  change: ChartChange | null;
  marks: Array<ChartMark>;
  messages: Array<ChartMessage>;
}

export type CheckResult = "pending" | "error" | "counterexample" | "proved" | "notProved" | "noProperty" | "shown";

/**
 * An order of two events, or a fault, without which a failing run keeps its property. It says
 * nothing about other runs.
 */
export interface CheckedCause {
  kind: CauseKind;
  /** The step of the fault, or the two steps in their order. A message that never arrives has none. */
  steps: Array<number>;
  /** The cause in sentences, with code between backticks. */
  text: string;
  /** The words that a picture writes at the steps. */
  marks: Array<StepNote>;
  /** The question that the safe run answers: `What if “ack” comes first?` */
  question: string;
  /** The link of the safe run, at its last step. */
  link: string;
  /** The number of steps that the two runs share. */
  fork: number;
}

export interface CheckedFigure {
  title: string;
  /** The link that opens the figure, with the results of its fixes. */
  link: string;
  files: FigureFiles;
  /** The cause of the run's failure, with code between backticks. */
  cause: string | null;
  /** The original run, and then those of its what-ifs. */
  tracks: Array<CheckedTrack>;
}

export interface CheckedStep {
  /** The first and last line that the step ran. */
  lines: [number, number] | null;
  /** The words before the colon of a caption for this step. */
  name: string;
}

/** One run of a figure, and the lines of the text that belong to it. */
export interface CheckedTrack {
  /** The setting that a fix changes, or else the what-if's number. The original has none. */
  key: string | null;
  /** True for the what-if that lacks the cause of the failure. The text has no lines for it. */
  is_safe_run: boolean;
  /** The link at the last step. */
  link: string;
  /** The number of the first of the `steps`. */
  first: number;
  steps: Array<CheckedStep>;
  /**
   * The lines of a block, without indentation, that keep what the first written caption would
   * replace: the generated captions, and the settings that go with them.
   */
  generated: Array<string>;
  /** The lines that depend on the fix. */
  marked: Array<number>;
  /** The still picture, as SVG. */
  poster: ExportedFile;
}

/** One condition of a task. */
export interface ChecklistItem {
  text: string;
  /**
   * The state of the condition: `holds` if it is met, `pending` if it is not met yet, `violated`
   * for a violated restriction.
   */
  status: VerdictStatus;
  /** The current value of the quantity that the condition constrains, if any. */
  current: number | null;
}

/** The colour theme of a drawing. */
export type ColourTheme = "light" | "dark";

/** A column heading. */
export interface ColumnView {
  /** The text of the column heading: a word or a digit. */
  title: string;
}

/**
 * A command for the open session: a protocol run, an overlay network or a history of operations.
 * It is sent by the page, a script of an embedding page or a test. Every action of the user
 * interface has a command.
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
      follow: {
        /** The sequence number; null for the one that the run's story is about. */
        sequence: number | null;
      };
    }
  | {
      act: {
        /** The action to apply, such as `crash.0`, without a step number. */
        act: string;
      };
    }
  | "undo"
  | "redo"
  | {
      until: {
        /** The condition to stop at. */
        until: StopCondition;
        /**
         * The maximum number of steps. Callers split a longer run into several commands, so that
         * they can show progress and cancel.
         */
        steps: number;
      };
    }
  | { search: { sought?: SearchTarget; round: SearchRound } }
  | { assume: { assumed: SearchAssumptions } }
  | "planSearch"
  | { refine: { finding: Counterexample } }
  | { findCause: { step: number } }
  | { fork: { link: string } }
  | {
      graph: {
        /** The approximate number of further states to visit. */
        more: number;
      };
    }
  | {
      redeliver: {
        message: string;
        /** The step at which the message should now arrive. */
        step: number;
      };
    }
  | {
      send: {
        from: number;
        to: number;
        /**
         * The step that sends the message. Any number beyond the last step means the end of the
         * run.
         */
        sent: number;
        /** The step in which the message arrives, numbered after the sending step is inserted. */
        arrival: number;
      };
    }
  | {
      possible: {
        /** The actions to check, such as `crash.0`, in the syntax of the `act` command. */
        acts: Array<string>;
      };
    }
  | { judge: { conditions: Array<string> } }
  | {
      attempt: {
        /** The URL that encodes the task. */
        task: string;
      };
    }
  | {
      checklist: {
        /** The URL that encodes the task. */
        task: string;
      };
    }
  | {
      pose: {
        /**
         * The step after which the task begins; for an overlay network, the number of user actions
         * before it. Null means the step before the first user action.
         */
        from: number | null;
      };
    }
  | {
      outcome: {
        /** The step to continue to; null for the end of the run. */
        until: number | null;
      };
    }
  | "matrix"
  | "sideBySide"
  | "keep"
  | {
      restore: {
        /** The serialized tree of branches, as returned by the `keep` command. */
        kept: string;
      };
    }
  | { branch: { branch: number } }
  | { note: { text: string } }
  | {
      set: {
        /** The parameter's key in a scenario URL, such as `seed`. */
        parameter: string;
        value: string;
      };
    }
  | { speak: { language: Language } }
  | {
      events: {
        from: number;
        /** The end of the range, exclusive. */
        to: number;
      };
    }
  | {
      draw: {
        /** The scenario URL of the run to draw; null for the open run. */
        link: string | null;
        /** The last step to draw, if `link` is given; null for the step that the URL names. */
        step: number | null;
        /** The drawing options. */
        figure: FigureOptions;
      };
    }
  | {
      link: {
        /**
         * True for the compressed form of the URL, which is shorter after many user actions; false
         * for the readable form.
         */
        packed: boolean;
      };
    }
  | {
      export: {
        /** The format of the file. */
        format: ExportFormat;
        /** The drawing options, if the file contains a diagram. */
        figure: FigureOptions;
      };
    }
  | {
      figure: {
        /** The colours of the still picture. */
        shade: ColourTheme;
        /** The language of the files. */
        language: Language;
        /** The step to preview; null for the step of the still picture. */
        step: number | null;
      };
    }
  | { slides: { figure: FigureOptions } }
  | { import: { text: string } }
  | "list"
  | "look"
  | { overlay: OverlayCommand }
  | { program: { source: string } }
  | { intervene: { act: string } }
  | { at: { step: number; query: Command } }
  | { whatIf: WhatIfCommand }
  | {
      perform: {
        action: Move;
        /** JSON may have `rewinds` instead: true for free play, and false for the workbench. */
        rules: MoveRules;
      };
    }
  | {
      story: {
        link: string;
        /** The last step; null to go on to the outcome. */
        end: number | null;
      };
    }
  | {
      challenge: {
        /** The name of the algorithm, or `home`. */
        ladder: string;
        /** The challenge's position in the ladder, from 0. */
        index: number;
        /** The link of an attempt. Without one, the challenge opens at its start. */
        link: string | null;
      };
    }
  | "solve"
  | { checkText: { text: string } }
  | "checkFurther"
  | { seekRule: { key: string } }
  | {
      switch: {
        /** The parameters and their values. */
        settings: Array<[string, string]>;
        /** True if they restore a rule. Views then have the `difference` from the run without it. */
        isOn: boolean;
      };
    };

/** One row of a comparison. */
export interface ComparedEnding {
  text: string;
  /** The verdict on the compared property, and the property's title. */
  verdict: [VerdictStatus, string] | null;
}

/** The result of evaluating a condition. */
export interface ConditionResult {
  /** True if the condition holds. */
  met: boolean;
  /** For a condition on a count, such as `decided >= 3`: (current number, required number). */
  progress: [number, number] | null;
}

/** A verdict on a history under one consistency model. */
export interface ConsistencyVerdictView {
  /** The identifier of the consistency model, as used in task conditions. */
  name: string;
  title: string;
  status: VerdictStatus;
  why: string;
  /** A legal order of the operations, as indexes of the history; empty if there is none. */
  order: Array<number>;
  /** Operations that no legal order explains. */
  conflict: Array<number>;
  /**
   * A cycle that proves the violation, in which each arrow begins where the previous one ends.
   * Empty if there is no simple one.
   */
  arrows: Array<OrderArrow>;
}

/** A counterexample that a search found. */
export interface Counterexample {
  /** What happens, in one short sentence: `Counterexample: two values are chosen.` */
  headline: string;
  /** Why it happens, in one or two sentences. */
  cause: string;
  /** True for a stall whose reason is known. */
  is_explained: boolean;
  /** A description of the counterexample, for display. */
  told: string;
  /** The counterexample's trace, as user actions in the syntax of the `act` command. */
  way: string;
  /** The number of actions in the counterexample's trace. */
  steps: number;
  /** An explanation of why the property is violated. */
  why: string;
  /**
   * The faults in the trace, one sentence each. If there are many, only the most unusual ones
   * and their number. Delays are not listed.
   */
  faults: Array<string>;
  /** True if the same trace violates no property once the injected bug is fixed. */
  is_rule_at_fault: boolean;
  /** The faults in the trace that the user's program neither allows nor rules out. */
  suggestions: Array<SuggestedAssumption>;
  /** True if the trace ends or loops without progress. No verdict of the run is then `Violated`. */
  is_liveness: boolean;
  /** The step of the run at which the trace ends. */
  last_step: number;
  /** The number of actions at the end of the trace that can repeat forever; 0 if there is no loop. */
  loop_steps: number;
  /** The number of actions at the end of the trace that only show the effect of the violation. */
  demonstration_steps: number;
  /** The name of the property. */
  property: string;
  /** The property's title in this run, if that may differ from its title before the search. */
  property_title: string | null;
  kind: FindingKind;
  /** The liveness assumption that the trace breaks, as a clause. */
  broken_assumption: string | null;
  /** The theory that explains why such a run exists, for display. May be empty. */
  background: string;
  /** The declared system model that the trace keeps to, as a sentence. Empty if nothing is declared. */
  assumptions: string;
  timing: TimingCause | null;
  /** True if the trace fires a timer of a program regardless of its deadline. */
  forces_timer: boolean;
}

/** A run of the same scenario under another protocol. */
export interface CounterpartRun {
  /** The protocol's display name. */
  protocol: string;
  /** The run's display name. */
  title: string;
  /** The run's scenario URL. */
  link: string;
}

/** The values that violate a property of a program, and the lines that they passed through. */
export interface DataFlow {
  /** The key lines, in the order in which they ran. */
  lines: Array<KeyLine>;
  /** The line at which the property failed, if the program defines the property. */
  check: KeyLine | null;
  /** The variables on which the property's result depends. */
  variables: Array<ReadVariable>;
}

/** An error or warning in a user-written program. */
export interface DiagnosticView {
  /** The line, counted from 1. */
  line: number;
  /** The column in characters, counted from 1. */
  column: number;
  /** The message, with a suggested fix. */
  text: string;
}

/** The horizontal axis of a space-time diagram. */
export type DiagramAxis = "order" | "lamport" | "time" | "causal";

/** A message that announced a node's join or departure. */
export interface DisseminationView {
  from: number;
  to: number;
  /** The send time, in microseconds. */
  sent: number;
  /** The arrival time, in microseconds. */
  arrived: number;
  /** The identifier of the message's purpose: `report`, `across`, `to unit`, `keep-alive`. */
  kind: string;
}

/** The outcome of a run or history. */
export interface Ending {
  /** What the run has achieved, or why it is blocked. */
  summary: string | null;
  /** The title of the last caption of an unchanged built-in scenario, which replaces the summary. */
  headline: string | null;
  /** The guarantees to compare, the most important first. */
  properties: Array<PropertyStatus>;
  /** The name of the property that a run reports, if any has failed. */
  failed_property: string | null;
}

/** An entry of a node's routing table. */
export interface EntryView {
  /** The node that the entry points to; null if the entry is empty. */
  node: number | null;
  /** The prefix that the entry's identifier shares with that of the table's owner. */
  shared: string;
  /** The first digit of the entry's identifier that differs from that of the table's owner. */
  digit: string;
  /** The next few digits of the entry's identifier, after `digit`. */
  rest: string;
  /** True if the node that the entry points to is up. */
  up: boolean;
  /** True if this cell is in the column of the table owner's own digit, and so needs no entry. */
  own: boolean;
}

/** Consecutive events of one branch. */
export interface EventBatch {
  /** The number of the branch. */
  branch: number;
  /** The step of the first event in the list. */
  from: number;
  /** The events, one per step. */
  events: Array<EventView>;
}

/** The kind of a step. */
export type EventKind = "start" | "deliver" | "lost" | "timer" | "choose" | "act" | "refused" | "idle";

/** The label of an event that matters. Events without one are drawn only if they lead to one. */
export interface EventLabel {
  /** The process on whose line the label lies. */
  process: number;
  /** A word or two, such as `votes X`. If it is empty, the event is drawn as a dot. */
  text: string;
  /** The value that determines the label's colour. */
  mark: number | null;
  tone: LabelTone;
  /** A remark beside the label, which is drawn where it fits. */
  note: string | null;
  /** An explanation of the text, for the diagram's key: `promises ballot 5`. */
  meaning: string | null;
  /** The bar that begins or ends at this event. */
  bar: BarChange | null;
  /** True if the label is dropped when the process has had the same one, as in a retransmission. */
  repeats: boolean;
  /** True if the event is left out when space is short, unless a verdict cites it. */
  is_minor: boolean;
  /**
   * A title, if the event is a milestone: `p2 becomes leader`. A block's caption can name its step
   * by it, and a protocol without moments takes its chapters from these.
   */
  milestone: string | null;
}

/** A message as part of a send or receive event. */
export interface EventMessage {
  /** The message ID: `2-4`. */
  id: string;
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** The identifier of the message's kind: `prepare`. */
  kind: string;
  /** A description of the message's content. */
  text: string;
  /** The proposed value that the message carries, if any. */
  mark: number | null;
  /** The step that sent the message. */
  sent_step: number;
  /** The reason why the message was lost in this event, if it was. */
  lost: string | null;
  /** True if the message was lost because its receiver had crashed. */
  is_receiver_down: boolean;
  /** True if a Byzantine process forged the message or sent it outside the protocol. */
  forged: boolean;
  /** The way in which the diagram treats the message. */
  label: ArrowLabel;
}

/** A few words that point at an event of a diagram. */
export interface EventNote {
  step: number;
  text: string;
  /** The step from which the note is shown. That of a cause waits for the violation. */
  since: number;
  /** True if the link's author wrote the text, which is then never markup. */
  is_authors: boolean;
}

/** The event of one step. */
export interface EventView {
  /** The number of the step in which the event happened. */
  step: number;
  /** Virtual time, in microseconds. */
  time: number;
  kind: EventKind;
  /** The process at which the event happened. */
  process: number | null;
  /** A one-sentence description. */
  text: string;
  /** The message that arrived or was lost. */
  received: EventMessage | null;
  /** The messages that were sent. */
  sends: Array<EventMessage>;
  /** The value that the process decided. */
  decided: number | null;
  /** The value that the process proposed. */
  proposed: number | null;
  /** The reason why the process ignored the event, if it did. */
  ignored: string | null;
  /**
   * The steps that directly precede the event in the happened-before order: the last step of the
   * same process, and the one that sent the message.
   */
  causes: Array<number>;
  /** The event's Lamport timestamp. */
  lamport: number;
  /** The event's timestamp, if the protocol has its own logical clocks. */
  clock: number | null;
  /**
   * The reading of the process's local clock at the event, in microseconds, if it differs from
   * virtual time.
   */
  reading: number | null;
  /** The change of the process's status, if there was one. */
  turn: StatusChange | null;
  /**
   * The processes that this event partitioned from all others; empty if it healed all network
   * links.
   */
  cut_off: Array<number> | null;
  /** The processes that became Byzantine. */
  turned: Array<number>;
  /** The event's labels in the diagram; empty if it does not matter by itself. */
  labels: Array<EventLabel>;
}

/** The expected verdict on a property. */
export interface ExpectedVerdict {
  /** The property's name in scripts. */
  lane: string;
  /** The property's display name. */
  title: string;
  verdict: VerdictStatus;
}

/** The format of an exported file. */
export type ExportFormat = "json" | "text" | "mermaid" | "plantuml" | "svg" | "png" | "html" | "edn" | "animatedSvg" | "panels";

/** An exported file. */
export interface ExportedFile {
  /** A suitable file name. */
  name: string;
  /** The media type. */
  media: string;
  content: FileContent;
  /** A remark to show to the user. */
  remark: string | null;
}

/**
 * The ways in which a process may fail, from the weakest assumption to the strongest. Each model
 * includes those below it.
 */
export type FailureModel = "any" | "amnesia" | "recovery" | "omission" | "stop" | "correct";

/** The fate of a message. Of several copies, a chart shows the first in this order. */
export type Fate = "arrived" | "in-flight" | "uncounted" | "lost";

/** The fault budget of a search. Messages may always be late or lost. */
export interface FaultBudget {
  /** The maximum number of crashes with recovery. */
  crashes: number;
  /** The maximum number of timers that fire. */
  timeouts: number;
  /** The maximum number of duplicated messages. */
  duplicates: number;
  /** The maximum number of Byzantine actions by one process. */
  lies?: number;
}

/** The kind of a [`ScriptedFault`]. */
export type FaultKind = "crash" | "repair" | "network" | "byzantine";

/** The files that an author publishes for a figure. */
export interface FigureFiles {
  /** The still picture, as SVG. */
  poster: ExportedFile;
  /** The web page that plays the figure without the engine. */
  player: ExportedFile;
  /** The alternative text of the picture. */
  description: string;
  /** The width and height of the picture, in pixels. */
  size: [number, number];
  /** The frame at the requested step, as SVG. */
  preview: string;
  /** The same frame without its title, caption and verdicts, as SVG. */
  thumbnail: string;
  /** The first step, the step of the picture, and the last step. */
  steps: [number, number, number];
  /** The still picture for phones. */
  narrow_poster: ExportedFile;
  /** The height that the player needs in an article and on a phone, in pixels. */
  heights: [number, number];
  /** The captions to list in print, one per line. */
  captions: string;
  /** The what-ifs that the player offers. */
  what_ifs: Array<Alternative>;
  /** The warnings of the run and of its what-ifs. */
  warnings: Array<string>;
  /** The link to publish with the files. It holds only what they show. */
  link: string;
  /** True if the figure's source holds events or names that `link` does not. */
  omits: boolean;
  /** The comparisons that are related to the figure's run. */
  comparisons: Array<OfferedComparison>;
}

/** Options for drawing a space-time diagram. */
export interface FigureOptions {
  /** The horizontal axis. */
  axis?: DiagramAxis;
  /** Light or dark colours. */
  shade?: ColourTheme;
  /** True for a thumbnail, or for an animation in the layout for phones. */
  small?: boolean;
  /** The clocks whose timestamps are shown at events. */
  clocks?: ShownClocks;
}

/** The content of a file. */
export type FileContent = { text: string } | { bytes: Array<number> };

/** The evidence that a counterexample gives. */
export type FindingKind = "violation" | "impossible" | "stuck" | "loop" | "stall" | "replayed_loop";

/** A view, and the steps that it highlights with their messages and cells. The rest is dimmed. */
export interface Focus {
  /** The view to open; null to keep the open one. */
  view: ViewKind | null;
  /** The highlighted steps; empty to dim nothing. */
  steps: Array<number>;
}

/** A field of a message that a Byzantine sender can forge. */
export interface ForgeableField {
  /** The field's identifier in URLs. */
  name: string;
  /** The display name. */
  title: string;
  /** The field's current value, if that is a number. */
  value: number | null;
  /** Another value that the sender can give the field now, if one is known. */
  proposed: number | null;
  /**
   * The display names of the values that the field can take, by number; empty if it takes any
   * number.
   */
  options: Array<string>;
  /**
   * The process that signed the field, if that is not the sender. The field then cannot be
   * forged.
   */
  sealed: number | null;
}

/** All protocols and their scenarios. */
export interface Gallery {
  /** The scenarios recommended for newcomers: (protocol, scenario). */
  start: Array<[string, string]>;
  /** The protocols, including the small overlays that run on the common engine. */
  protocols: Array<ProtocolView>;
  /** The large overlay networks and their scenarios. */
  overlays: Array<ProtocolView>;
  /** The built-in histories of operations, listed like the scenarios of a protocol. */
  histories: ProtocolView;
  /** The topics by which the gallery can be searched. */
  subjects: Array<SearchTopic>;
}

/** A kind of move on the picture. */
export type Gesture =
  | "crash"
  | "drop"
  | "drag"
  | "lie"
  | "deliver"
  | "timeout"
  | "send"
  | "slide"
  | "flip"
  | "click"
  | "bit";

/** A condition that holds in the open run and could be the goal of a task. */
export interface GoalCandidate {
  condition: string;
  /** A description of the condition. */
  title: string;
  /** True if the condition already holds when the task begins. */
  at_start: boolean;
  /** True if the condition also becomes true without any user action. */
  by_itself: boolean;
}

/** A move that is possible now. */
export interface GraphMove {
  /** The user actions that make the move, in the syntax of the `act` command. */
  act: string;
  /** The label in two parts, between which a line may break: `Prepare 1`, `to p2`. */
  label: [string, string];
  /** The valency of the configuration to which the move leads. */
  valency: Valency;
  is_timeout: boolean;
  /** True if the move delivers the message that has waited longest. */
  is_oldest: boolean;
  /** True if the move is the first of the plan. */
  is_planned: boolean;
}

/** A configuration that a run went through. */
export interface GraphNode {
  step: number;
  /** The move that led here. Empty for the initial configuration. */
  label: string;
  valency: Valency;
  /** The moves that were not taken and would have left only one value: (value, labels). */
  exits: Array<[number, Array<string>]>;
}

/**
 * The latest configurations of a run, and the moves that are possible in the current one.
 * A move delivers a message or fires a timer. It includes the messages that the process then sends
 * to itself, and the delivery of all messages that their receivers ignore.
 */
export interface GraphView {
  /** The digest of the run at the current step, as in its view. */
  digest: string;
  /** The proposed values, in increasing order. */
  values: Array<number>;
  /** The configurations that the run went through. The last is the current one. */
  path: Array<GraphNode>;
  /** The step of the initial configuration, in which the processes have their proposals. */
  start: number;
  /** The number of moves that precede `path`. */
  earlier: number;
  /**
   * The moves from the current configuration. Empty if at most one value can be decided, and
   * after a fault.
   */
  moves: Array<GraphMove>;
  /**
   * The moves of the FLP construction, as labels: they deliver the oldest message and end in a
   * bivalent configuration. Empty if none were found.
   */
  plan: Array<string>;
  /** The number of fair rounds without a decision. */
  rounds: number;
  /** The number of further timeouts that the searches allow. They allow no other faults. */
  timeouts: number;
  /** True if another request will determine more valencies, or the plan. */
  is_searching: boolean;
}

/** The content of one column of a group at one process. */
export interface GridCell {
  process: number;
  /** The index of the column in its group. */
  column: number;
  /** The step that filled the cell, if it is known. */
  step: number | null;
  form: CellForm;
  /** The main text. If it is empty, the name of the value is shown. It replaces a badge if it fits. */
  text: string;
  /** The text to show if the main one does not fit. */
  short: string | null;
  /** A second line. */
  note: string;
  /** The second line to show if `note` does not fit. */
  short_note: string | null;
  /** The value that determines the cell's colour. */
  mark: number | null;
  /** The term that determines the cell's colour, in place of a value. */
  term: number | null;
  /** True if the cell contradicts another one. */
  is_conflict: boolean;
  /**
   * True if the cell is a reply that its receiver has not counted. Its symbol is faint, and
   * it has no background.
   */
  is_faint: boolean;
  /** A description, for tooltips and screen readers. */
  about: string;
  /** The move that a click on the cell makes in a challenge. */
  click: Proposal | null;
}

/** The columns of one ballot, round or slot. */
export interface GridGroup {
  /** The number by which links and markers refer to the group. */
  id: number;
  /** The ballot as the labels of its messages name it, if chapters can be about it. */
  attempt: string | null;
  title: string;
  subtitle: GridRemark | null;
  /** The headings of the columns. A group with one column may leave it empty. */
  columns: Array<string>;
  /** The cells that are not empty. Of several at one place, the last counts. */
  cells: Array<GridCell>;
  quorums: Array<GridQuorum>;
  /** The lines below the cells. */
  footer: Array<GridRemark>;
}

/** An arrow from one cell to a later one that depends on it. */
export interface GridLink {
  /** The earlier cell: (`id` of its group, column, process). */
  from: [number, number, number];
  to: [number, number, number];
  /** `start` if the arrow determines a value, and `fault` if it does so wrongly. */
  tone: LabelTone;
}

/** The cells of one column that form a quorum. */
export interface GridQuorum {
  column: number;
  members: Array<number>;
  /** The step that completed the quorum. */
  step: number;
  /** The value that the quorum supports. */
  mark: number | null;
  /** The outcome of the quorum, such as `Y is chosen`; null if it is not final. */
  outcome: string | null;
  /** A sentence about a final quorum: `A majority voted for Y in ballot 8: Y is chosen`. */
  about: string;
  /** True if the outcome contradicts that of another quorum. */
  is_conflict: boolean;
}

/** A short line of text, optionally followed by a value's badge. */
export interface GridRemark {
  text: string;
  mark: number | null;
  /** `start` highlights the text. `final` and `fault` put it on a filled label. */
  tone: LabelTone;
}

/** The row of a process. */
export interface GridRow {
  process: number;
  name: string;
  /** The role, if it is shown beside the name. */
  role: RoleView | null;
  status: ProcessStatus;
  byzantine: boolean;
  leads: boolean;
  /** Further facts, for tooltips and screen readers. */
  about: Array<string>;
  /** Symbols at the row's cells, each with the `id` of its group. */
  markers: Array<[GridSymbol, number]>;
}

/** A symbol of a grid. */
export type GridSymbol = { cell: CellForm } | "link" | "conflict" | "number" | "word" | "bar" | "triangle" | "dot";

/** The data of a grid. */
export interface GridView {
  /** The name of the grid and of its tab, such as `Ballots`. */
  title: string;
  /** The heading above the names of the processes. */
  corner: string;
  rows: Array<GridRow>;
  /** The groups from left to right. If they do not all fit, the first ones are folded. */
  groups: Array<GridGroup>;
  links: Array<GridLink>;
  /** The word on the outline of each quorum, such as `majority`. */
  quorum_title: string;
  /** The symbols in use, with their meanings. */
  key: Array<[GridSymbol, string]>;
  /** A sentence that stands in for the groups while there are none. */
  placeholder: string;
  /** The `id` of the group that a chapter is about, which is folded last. */
  pinned: number | null;
}

/** A value in a history. */
export type HistoryValue = "nothing" | { number: number } | { text: string };

/** The open history of operations, with its verdicts. */
export interface HistoryView {
  title: string;
  about: string;
  /** The name of the built-in history, until it is edited. */
  scenario: string | null;
  /** The URL fragment, including `#`, that reopens exactly this history. */
  link: string;
  object: ObjectType;
  /** The initial value of the first register, and of all others if `further_initial` is empty. */
  initial: HistoryValue;
  /** The initial values of the next registers. The last one is for all that follow. */
  further_initial: Array<HistoryValue>;
  /** The initial values as the edit `initial` takes them. Empty if they cannot be set. */
  initial_text: string;
  /** True if the verdict on an imported file depends on initial values that it does not state. */
  asks_for_initial: boolean;
  operations: Array<OperationView>;
  /** The names of the clients, for those that are named. */
  clients: Array<string>;
  /**
   * True if the history is drawn as a timeline. False for imported files that are too large or
   * use other data types; only their verdicts are shown.
   */
  is_drawn: boolean;
  /** True if `operations` are only a part of an imported file. `about` then gives both counts. */
  is_excerpt: boolean;
  /** The number of operations in the whole history that did not fail. An excerpt has fewer. */
  total: number;
  /** The conflicting operations or a valid order, as text, if `is_drawn` is false. */
  listed: Array<string>;
  /** A prefix of the linearization that the user proposes, as indexes into `operations`. */
  proposed: Array<number>;
  /**
   * The consistency verdicts on the history. The last one judges the order that the user
   * proposes.
   */
  lanes: Array<ConsistencyVerdictView>;
  /** Verdicts on weaker consistency models, for registers. */
  weaker: Array<ConsistencyVerdictView>;
  can_undo: boolean;
  can_redo: boolean;
  /** The what-ifs of the built-in history, unless it was changed. */
  what_ifs: Array<WhatIf>;
  /** The names of the objects, for those that have another than their letter. */
  objects: Array<string>;
  /** True if times only order the operations of each client, so that linearizability is undefined. */
  is_untimed: boolean;
  /** The challenges about histories. Only the worker supplies them. */
  ladder: Ladder | null;
  /** The open challenge, while the history is an attempt at it. */
  challenge: ChallengeView | null;
}

/** A hop of a lookup. */
export interface HopView {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /**
   * The identifier of the routing rule that chose this hop: `table`, `leaf-set`, `rare`,
   * `finger`, `bucket`, ...
   */
  rule: string;
  /** A sentence that explains why this hop was chosen. */
  why: string;
  /**
   * The length of the prefix that the receiver shares with the key, in digits (bits if
   * identifiers have no digits).
   */
  shared: number;
  /** The entry that was used in the sender's tables: (table, row, column). */
  used: [number, number, number] | null;
  /** The distance from sender to receiver, in thousandths of a unit. */
  distance: number;
}

/** The width and notation of identifiers and keys. */
export interface IdFormat {
  /** The width in bits, at most 32. */
  bits: number;
  /** The base in which identifiers are written: 2, 4, 8, 10 or 16. */
  radix: number;
}

/** The state of a small overlay at one step. */
export interface IdSpaceView {
  format: IdFormat;
  /** True if the identifiers are drawn as a binary tree instead of a ring. */
  is_tree: boolean;
  /** The nodes, by process number. */
  nodes: Array<PeerView>;
  /** The keys that are or were stored, in ascending order. */
  keys: Array<StoredKey>;
  /** The link to an overlay of 100,000 nodes with the same settings and lookup. */
  large_link: string;
  /** The number of slices and of units per slice, if the ring is divided. */
  hierarchy: [number, number] | null;
  /** The lookup that the user requested last. */
  lookup: LookupTrace | null;
  /** The identifiers of the message kinds that only maintain the overlay. */
  maintenance: Array<string>;
  /** The bits per digit, if the overlay routes by prefixes. */
  digit_bits: number | null;
  /** The requests of the latest lookup. */
  route: Array<RoutedHop>;
  /** The latest join, if it is routed like a lookup and no lookup has started since. */
  join: JoinView | null;
  /**
   * The process that was asked to join last, if no lookup has started since, except one of its
   * own identifier.
   */
  newcomer: number | null;
  /** The processes that the verdicts of recently violated properties cite. */
  cited: Array<number>;
  /** True if the latest lookup has no part in that violation, so that the pictures leave it out. */
  is_lookup_aside: boolean;
  /** The membership event that is spreading, or that spread last. */
  spread: SpreadView | null;
  /** The maintenance that has run since the latest lookup or join, if it has changed an entry. */
  repair: RepairView | null;
}

/** A node that knows of a membership event. */
export interface InformedNode {
  node: number;
  /** The step at which it learned; null if that was long ago, or part of its own join. */
  step: number | null;
  /** The virtual time of that step, in microseconds. */
  time: number | null;
}

/**
 * An injected bug: a rule of the algorithm that is deliberately disabled. A violation in such a run
 * is not a flaw of the algorithm.
 */
export interface InjectedBug {
  /** A one-sentence description: `Injected bug: promises are not persisted`. */
  title: string;
  /** The parameter that enables the bug. */
  parameter: string;
  /** The value of that parameter that restores the correct algorithm. */
  restored: string;
}

/** A kind of client request that a process accepts. */
export interface InputView {
  /** The request's identifier in scenario URLs: `propose`. */
  name: string;
  /** The display name. */
  title: string;
  /** The label of the request's argument, if it takes one. */
  number: string | null;
  /** The maximum value of the request's argument. */
  high: number;
  /** True if the request's argument is a process. */
  is_process: boolean;
  /** True if the request's argument is a key, written in the base of the overlay's identifiers. */
  is_key: boolean;
  /** The argument that a form proposes. If it can, it differs from those of earlier requests. */
  proposed: number;
  /** The arguments that have names, with `proposed` last. Empty if the argument is a number. */
  choices: Array<[number, string]>;
}

/** Statistics of an interval of virtual time. */
export interface IntervalStatsView {
  /** The end of the interval, in microseconds. */
  until: number;
  lookups: number;
  /**
   * The number of lookups that failed or reached the wrong node. In One-Hop, those whose first
   * attempt failed.
   */
  failed: number;
  /** The mean number of hops, in thousandths. */
  hops: number;
  /** Bytes sent by all nodes. */
  bytes: number;
  /** The number of nodes up at the end of the interval. */
  live: number;
}

/** The point at which a reader takes over a run. */
export interface Invitation {
  step: number;
  /** The step at which the reader's run is compared with the original, unless it ends earlier. */
  until: number;
  offers: Array<Offer>;
  original: Ending;
}

/** The progress of a long-running job, such as building a network or running many lookups. */
export interface JobProgressView {
  /** A description of the job. */
  what: string;
  /** The steps done. */
  done: number;
  /** The total number of steps, estimated if it is not known. */
  total: number;
  /** True if cancelling keeps what was done. */
  can_cancel: boolean;
}

/** A node from which a new node has copied a part of its tables. */
export interface JoinSupplier {
  node: number;
  /** The part in a few words, such as `row 1`. */
  part: string;
}

/** A join whose request is routed to the new node's own identifier. */
export interface JoinView {
  /** The process that joins. */
  node: number;
  /** The requests so far, starting with that to the contact. */
  route: Array<RoutedHop>;
  /** The nodes on the route whose state has reached the new node. */
  suppliers: Array<JoinSupplier>;
  /** The new node's tables, with the supplier of each row. */
  tables: Array<PeerTable>;
}

/** The result for a fix, in one language. */
export interface JudgedFix {
  /** `holds` only after an exhaustive search. */
  status: VerdictStatus;
  /** The answer: `It still fails.` */
  headline: string;
  /** The evidence, in one sentence. May be empty. */
  text: string;
  /** The bounds and assumptions of a search that found no failure; otherwise empty. */
  bounds: string;
  /** The sentence of a tick, as its claim and its assumptions: `No run breaks it` and `with …, if …`. */
  tick: [string, string] | null;
  /** The sentence that names the handlers that the proof of a tick never reached. May be empty. */
  unreached: string;
  /** The sentence that says that a warning may affect the result. May be empty. */
  difference: string;
  /** The sentence that names the property which a failing fix breaks. May be empty. */
  broken: string;
  /** True if the original run fails. */
  has_failure: boolean;
  /** The link of the fixed program at step 0, from which a reader can search again. */
  start: string;
}

/** One execution of a source line. */
export interface KeyLine {
  step: number;
  /** The line's number, counted from 1. */
  line: number;
  /** The line's source, without its indentation. */
  code: string;
  /** The line's effect in a few words: `p0 creates (3, 1)`. */
  text: string;
}

/** The emphasis of a label. */
export type LabelTone = "plain" | "start" | "final" | "fault" | "clock";

/** The challenges of one first screen, in order. */
export interface Ladder {
  /** The algorithm's name in the catalog, or `home`. */
  name: string;
  steps: Array<LadderStep>;
  /** True if a newcomer watches the algorithm's opening run before the first challenge. */
  follows_opening: boolean;
  /** The title of the ladder's own page. Null if it belongs to a built-in algorithm. */
  title: string | null;
  /** The name of the ladder to which the last win leads, if that continues this one's subject. */
  next: string | null;
}

/** A challenge as its ladder lists it. */
export interface LadderStep {
  /** The name in addresses: `?exercise=NAME`. */
  name: string;
  /** The goal: `Get two leaders at once.` */
  title: string;
  /** The failure model that the challenge introduces: `Omission`. Empty in most ladders. */
  rung: string;
  /** The names of the deleted challenges that this one replaces. */
  former_names: Array<string>;
}

/** A language of the user interface. */
export type Language = "en" | "zh-Hans";

/** The other version of a Byzantine process's message. */
export interface Lie {
  /** The action that tells it: `forge.0-3.request.4`. */
  act: string;
  /** A description of its content. */
  text: string;
  /** The proposed value that it carries, if any. */
  mark: number | null;
  /** Its label in the network drawing. */
  label: MessageLabel;
}

/** The fault rates and extra delay of a network link. Probabilities are in thousandths. */
export interface LinkQualityView {
  /** The probability that a message is lost. */
  loss: number;
  /** The probability that a message arrives twice. */
  duplicate: number;
  /** The probability that a message is delayed so that later ones overtake it. */
  reorder: number;
  /** The latency added on top of the distance-based latency, in milliseconds. */
  slow: number;
}

/** One replica's entry at one log index. */
export interface LogEntryView {
  /** A description of the entry; null if the replica has none. */
  what: string | null;
  /** The proposed value in the entry, which determines its colour and shape. */
  mark: number | null;
  /** The term of the entry, if logs can diverge. */
  term: number | null;
  /** The number of phases, such as stored and committed, that the entry has passed. */
  stage: number;
  /** True if the replica has accepted a proposal for this index in its current view. */
  is_proposed: boolean;
  /** An optional remark for display. */
  note: string | null;
}

/** One log index, across all replicas. */
export interface LogRowView {
  /** The log index. */
  place: number;
  /** Each replica's entry at this index, in the order of `holders`. */
  cells: Array<LogEntryView>;
}

/** Statistics of lookups. */
export interface LookupStatsView {
  /** The number of lookups. */
  lookups: number;
  /** The number of lookups delivered to the node responsible for the key. */
  right: number;
  /** The number of lookups delivered to a node that is not responsible for the key. */
  wrong: number;
  /** The number of lookups that were dropped, lost or given up. */
  failed: number;
  /** A histogram: the number of lookups that took 0, 1, 2, ... hops. */
  hops: Array<number>;
  /** The distribution of hops that a paper gives for this setting. */
  published: PaperFigureView | null;
  /** The mean number of hops, in thousandths. */
  mean: number;
  /** The distance travelled relative to the direct one, in thousandths. */
  stretch: number;
  /** The number of timeouts. */
  timeouts: number;
  /** The mean number of entries in a node's tables, in thousandths, from a sample. */
  state: number;
  /** The number and size of the messages sent, by kind. */
  traffic: Array<TrafficView>;
  /** Bandwidth of a node, by role. */
  rates: Array<BandwidthView>;
  /** In One-Hop, the joins and departures per second, in thousandths. */
  event_rate: number | null;
}

/** The verdict on a lookup. */
export type LookupStatus = "running" | "correct" | "misdelivered" | "failed";

/** The progress of a lookup. */
export interface LookupTrace {
  key: number;
  /** The process that started the lookup. */
  origin: number;
  /** The requests that have been delivered, as (from, to). */
  hops: Array<[number, number]>;
  /** The process that the lookup returned, once it has finished. */
  owner: number | null;
  status: LookupStatus;
  /** The process that a misdelivered lookup should have returned. */
  true_owner: number | null;
  /** True if a get was answered that the key has no value. */
  is_absent: boolean;
}

/** The messages that a search may lose. */
export type LossBound = "none" | "timeouts" | "any";

/** The messages that were recently lost on one network link. */
export interface LossView {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  count: number;
  /** True if the user dropped all of them. */
  is_dropped: boolean;
  /** True if the latest one reached a receiver that was down. */
  is_at_receiver: boolean;
  /** The ID of the latest one. */
  id: string;
  /** The display name of its kind. */
  title: string;
  /** The proposed value that it carried, if any. */
  mark: number | null;
}

/** A lookup that the user forwards hop by hop. */
export interface ManualLookupView {
  /** The node that currently holds the lookup. */
  at: number;
  /** The length of the prefix that this node shares with the key, in digits. */
  shared: number;
  /** The next digit of the key. */
  next: string;
  /** True if the lookup has ended. */
  over: boolean;
  /** The number of hops that automatic routing takes from the same start node. */
  usual: number;
}

/** An unusual fact about a mark. */
export type MarkNote =
  | "bad-digest"
  | "bad-mac"
  | "too-high"
  | "bad-new-view"
  | "swapped"
  | "late"
  | "unexecuted"
  | "omits"
  | "made-up"
  | "checkpointed";

/** A join or departure that every node must learn of. */
export interface MembershipEventView {
  node: number;
  is_join: boolean;
  /** The time of the event, in microseconds. */
  at: number;
  /** The time of its latest delivery, in microseconds. */
  until: number;
  /**
   * For each node, the milliseconds after which it learned of the event. It is 4294967295 if the
   * node has not, and 0 unless the node has been up since before the event.
   */
  delays: Array<number>;
}

/** Message complexity: the number of messages per request in a run without faults. */
export interface MessageComplexityView {
  /** For each kind of message: (index in `kinds`, formula, value of the formula in this run). */
  prices: Array<[number, string, number]>;
  /** The formula for the total number of messages per request. */
  formula: string;
  /** The number of requests up to this step. */
  requests: number;
}

/** The parts of a message's label besides the name of its kind. */
export interface MessageLabel {
  /** A shorter name, if the name of the kind is too long; empty if the value says it all. */
  name: string | null;
  /** The most important field, such as `matchIndex 4`. */
  detail: string | null;
  /** A word that follows the value and replaces the name, however little room there is: `first`. */
  claim: string | null;
  /** For a reply: whether it accepts the request. */
  accepts: boolean | null;
  /** The terms of the log entries in the message. */
  terms: Array<number>;
  /**
   * True for a heartbeat, a ping, an acknowledgement or a late reply, which is drawn as a small
   * token.
   */
  is_routine: boolean;
}

/** Message counts by sender, receiver and kind, up to the current step. */
export interface MessageMatrix {
  /** The kinds of message: (name in code, display name). */
  kinds: Array<[string, string]>;
  /** The cells that are not empty. */
  cells: Array<MessageMatrixCell>;
  /** The message complexity, if the protocol's paper gives it. */
  tariff: MessageComplexityView | null;
}

/** Counts of the messages of one kind from one process to another. */
export interface MessageMatrixCell {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** The kind of message, as an index into the matrix's `kinds`. */
  kind: number;
  /** The number of messages sent, excluding duplicates made by the network. */
  sent: number;
  /** The number of messages delivered, including duplicates. */
  delivered: number;
  /** The number of messages lost, including duplicates. */
  lost: number;
  /** The total size of the sent messages' contents, in bytes. */
  bytes: number;
}

/** The label of a message's arrow: its kind, up to two arguments, and its duration if it is slow. */
export interface MessageTokens {
  id: string;
  /** The step that sent, duplicated or forged the message. */
  step: number;
  tokens: Array<BandToken>;
  /**
   * True if a figure draws the message even if it never arrives: the run is short, it is slow, or
   * it carries a coloured value to a process that takes part in the failure.
   */
  is_relevant: boolean;
}

/** A message in transit. */
export interface MessageView {
  /** The message ID: `2-4`. */
  id: string;
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** The identifier of the message's kind: `prepare`. */
  kind: string;
  /** The display name of the message's kind. */
  title: string;
  /** A description of the message's content. */
  text: string;
  /** The proposed value that the message carries, if any. */
  mark: number | null;
  /** The message's label in the network drawing. */
  label: MessageLabel;
  /** The send time, in microseconds. */
  sent: number;
  /** The arrival time, in microseconds. */
  due: number;
  /** True if the user is holding the message back. */
  held: boolean;
  /** True if the user has delayed the message. */
  is_delayed: boolean;
  /** The step that sent the message. */
  sent_step: number;
  /** True if a Byzantine process forged the message or sent it outside the protocol. */
  forged: boolean;
  /** The message's fields that can be forged, if its sender is Byzantine. */
  parts: Array<ForgeableField>;
  /** The other version of the message, if its sender is Byzantine and has one to tell. */
  lie: Lie | null;
}

/** The lesson or scenario that illustrates a paper in the timeline. */
export type MilestoneTarget = { lesson: string } | { link: string };

/** A paper in the timeline of distributed computing. */
export interface MilestoneView {
  year: number;
  /** The paper's question or result, in one sentence. */
  idea: string;
  /** The paper's authors and title. */
  paper: string;
  /** The lesson or run that illustrates the paper. */
  play: MilestoneTarget;
}

/** A gesture or a button, for the `perform` command. */
export type Move = { gesture: string } | { button: string } | "remedy" | "earlier" | "setting";

/** The rules by which a move finds its step, and by which requests are added to it. */
export type MoveRules = "freePlay" | "workbench" | "paused";

/** One direction of a network link. */
export interface NetworkLinkView {
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  quality: LinkQualityView;
}

/** The decision that a new primary derives from the reports. */
export type NewViewChoice =
  | { waits: number }
  | "keeps"
  | "keeps-newer"
  | "is-free"
  | "fills-gap"
  | "skips"
  | "lies"
  | "picks-older"
  | { believes: number }
  | "drops"
  | "loses"
  | "leaves-gap";

/** A preview of the next step. */
export interface NextStep {
  /** The virtual time of the next step, in microseconds. */
  time: number;
  /** The message that will be delivered, or lost at its receiver. */
  message: string | null;
  /** The timer that will fire. */
  timer: string | null;
  /** The process at which the next step will happen. */
  process: number | null;
  /** False if the next step changes nothing, like the delivery of a message that is ignored. */
  matters: boolean;
  /** True if the next step violates a property that holds so far. */
  violates: boolean;
}

/** The identifiers and positions of all nodes. Index `i` of each list is node `i`, in ring order. */
export interface NodePositionsView {
  /** The 32 highest bits of the identifiers. */
  ids: Array<number>;
  /** The nodes' horizontal positions, in thousandths of a distance unit. */
  xs: Array<number>;
  /** The nodes' vertical positions, in thousandths of a distance unit. */
  ys: Array<number>;
  /** The bits per digit in the names of nodes and keys. */
  bits: number;
}

/** The state of a node. */
export interface NodeView {
  /** The node's index in ring order. */
  node: number;
  /** The node's identifier, in hexadecimal. */
  id: string;
  /** The node's (x, y) position, in thousandths of a distance unit. */
  place: [number, number];
  /** True if the node is up. */
  up: boolean;
  /** The display names of the node's roles: joined, joining, unit leader, ... */
  roles: Array<string>;
  /** The node's routing tables, laid out as in the protocol's paper. */
  tables: Array<TableView>;
}

/** The way in which an internal event is drawn. */
export type NoteForm = "left" | "over" | "right" | { arrow: ArrowStyle };

/** The data type of the shared objects in a history. */
export type ObjectType = "register" | "queue" | "lock";

/** The observations from a search's runs. A built-in protocol has none. */
export interface Observations {
  /** The line of the compiler's first warning that withholds the tick. */
  compiler_warning_line: number | null;
  /** The warnings that only running the program has shown, in source order. */
  warnings: Array<RunWarning>;
  /** The assertions that no run has evaluated. */
  unreached_assertions: Array<UnreachedAssertion>;
  /** True if the program has other assertions. An `assert False` need not be evaluated. */
  has_checked_assertion: boolean;
  /** The titles of all assertions, in source order. */
  assertion_titles: Array<string>;
  /** The indexes of the variables that a run has changed, in ascending order. */
  changed_variables: Array<number>;
  /** A line at which the handler of a call can wait forever, even without faults. */
  unanswered_call_line: number | null;
  /** True if a run has called `now()`. */
  has_read_clock: boolean;
}

/** A rule of the algorithm, of which a clause is switched off. */
export interface OffRule {
  /** The rule's number in its list, from 1. */
  number: number;
  /** The words before the text: `Rule 2, Propose:`. */
  heading: string;
  /** The parts of the text, each with whether it is switched off. */
  text: Array<[string, boolean]>;
  /** The parameter of the injected bug that switches the clause off; null if a setting does. */
  bug: string | null;
  /** The settings with which the `switch` command restores the rule. */
  restoring: Array<[string, string]>;
}

/** An intervention that is offered to a reader. */
export interface Offer {
  /** The text of its button: `Crash p2`. */
  label: string;
  /** The step after which it applies. */
  step: number;
  /** The intervention, as in a link. */
  act: string;
  /** What it changes: `p1 and p2 are blocked`. */
  difference: string;
}

/** A ready-made comparison. */
export interface OfferedComparison {
  /** The text of its button. */
  title: string;
  link: string;
}

/** A flag that an [`Outcome`] offers to turn on. */
export interface OfferedSetting {
  /** The button's label: `Turn on exponential backoff`. */
  label: string;
  /** The flag's name in links. */
  parameter: string;
}

/** The kind of an operation. */
export type OperationKind =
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

/**
 * An operation of a client. In text form, `1.w5.10-25` means that client 1 wrote 5 between times
 * 10 and 25, and `1.fw5.10-25` that this write failed.
 */
export interface OperationView {
  client: number;
  start: number;
  /** The time at which the operation returned; null if it is unknown whether it took effect. */
  end: number | null;
  /** The index of the object that the operation acts on. */
  of: number;
  deed: OperationKind;
  /** The value that the operation wrote or returned. */
  value: HistoryValue;
  /** The expected value of a compare-and-set. */
  expected: HistoryValue;
  /** True for a write or an append that failed, without any effect. It is drawn, but not checked. */
  has_failed: boolean;
  /** A description of the operation. */
  told: string;
  /**
   * The values that the operation could return with the history staying linearizable, in
   * increasing order.
   */
  may_return: Array<HistoryValue>;
}

/** The claim that one operation must come before another. Operations are indexes of the history. */
export interface OrderArrow {
  from: number;
  to: number;
  cause: ArrowCause;
  /** The other operations that the cause relies on. A read that it names is the first. */
  support: Array<number>;
}

/** A time in which a replica takes no part. */
export interface Outage {
  process: number;
  kind: OutageKind;
  /** The step with which it begins. */
  start: number;
  /** The step that ends it; null while it lasts. */
  end: number | null;
}

export type OutageKind = "crash" | "pause" | "partition";

/** The result of a run after its last intervention. */
export interface Outcome {
  kind: OutcomeKind;
  /** The answer in a few words, with its final punctuation: `Blocked.` */
  headline: string;
  /** The reason in the protocol's terms: `p1 and p2 voted yes and cannot decide without p0.` */
  reason: string;
  /** The step at which the run shows the outcome. */
  step: number;
  /** The actions that were found to serve every waiting process, if applied at `step`. */
  remedy: Proposal | null;
  /** For an action that came too late: the same action at the step where it matters most. */
  earlier: Proposal | null;
  /** The later result that the run has by itself, if this one leaves clients waiting. */
  sequel: Sequel | null;
  /**
   * The requests that the sentence assumes and the run lacks, as in a link. `step` is then the
   * last step before them.
   */
  assumed: string | null;
  /** The link that shows the outcome, with those requests. */
  link: string;
  /** True if the outcome must not get a tick, because of a warning or an earlier violation. */
  is_unproved: boolean;
  /** The setting with which the same run neither stalls nor keeps losing its leader. */
  setting: OfferedSetting | null;
  /**
   * True if the run has not come to the outcome. The text then says what would happen, and
   * `link` shows it.
   */
  is_forecast: boolean;
  /** The index in a replicated log of the first command that the text names. */
  log_index: number | null;
  /** The command that is overwritten between the action and the outcome. */
  overwritten: OverwrittenEntry | null;
  /** The result of the maintenance that the text tells of. */
  repair: RepairResult | null;
  /** The step of the event that the text tells of, after an edit of a drawing. */
  edited_step: number | null;
}

/** The kind of an [`Outcome`]. The first that applies wins. */
export type OutcomeKind = "violated" | "safe" | "stalled" | "partial" | "blocked" | "too-late" | "unchanged" | "survived";

/** The answer to a command for an overlay network. */
export type OverlayAnswer =
  | { view: OverlayView }
  | { outline: NodePositionsView }
  | { node: NodeView }
  | {
      compared: {
        work: JobProgressView | null;
        /** The number of nodes in each compared network. */
        nodes: number;
        /** The measurements so far, one entry per compared network. */
        overlays: Array<OverlayStatsView>;
      };
    };

/**
 * A command specific to an open overlay network. The general `Command`s work for overlay networks
 * too.
 */
export type OverlayCommand =
  | { advance: { budget: number } }
  | "cancel"
  | "outline"
  | { look: { node: number } }
  | {
      compare: {
        /** The fraction of nodes that fail before the lookups, in thousandths. */
        dead: number;
        lookups: number;
        /** The mean time that a node stays online under churn, in seconds; 0 for no churn. */
        session?: number;
        /** The duration of the churn, in seconds of virtual time. */
        time?: number;
      };
    };

/** A correctness property of an overlay network, with its verdict. */
export interface OverlayPropertyStatus {
  /** The property's name in code. */
  name: string;
  /** The property's display name. */
  title: string;
  status: VerdictStatus;
  /** The reason for the verdict, in one sentence. */
  why: string;
  /** A user action that demonstrates the verdict, such as the lookup `route.3.9f2c...`. */
  witness: string | null;
}

/** Statistics of one overlay network in a comparison. */
export interface OverlayStatsView {
  /** The overlay network's identifier in URLs, such as `chord`. */
  name: string;
  /** The display name. */
  title: string;
  /** A histogram: the number of lookups that took 0, 1, 2, ... hops. */
  hops: Array<number>;
  /** The number of lookups that have ended. */
  lookups: number;
  /** The mean number of hops, in thousandths. */
  mean: number;
  /** The distance travelled relative to the direct one, in thousandths. */
  stretch: number;
  /** The mean number of entries in a node's tables, in thousandths. */
  state: number;
  /** The mean number of messages per lookup, in thousandths. */
  messages: number;
  /** The number of lookups that tried to contact a failed node. */
  delayed: number;
  /** Lookups that did not find the live owner of the key. */
  failed: number;
  /** Maintenance traffic under churn, in thousandths of a byte per node and second. */
  upkeep: number;
  /** Lookup traffic, in thousandths of a byte per node and second. */
  looking: number;
  /** The simulator's memory for the tables without churn, in bytes. */
  bytes: number;
}

/** The current state of a peer-to-peer overlay network. */
export interface OverlayView {
  /** The overlay network's identifier in URLs: `pastry`, `one-hop`, `chord`, `kademlia`. */
  name: string;
  /** The display name. */
  title: string;
  /** A description of the scenario. */
  about: string;
  /** The injected bugs that are enabled. */
  broken_rules: Array<InjectedBug>;
  /** The paper that describes the overlay network. */
  paper: string;
  /** The URL fragment, including `#`, that reopens exactly this state. */
  link: string;
  /** Warnings about the URL that opened the network, if only part of it could be read. */
  warnings: Array<string>;
  parameters: Array<ParameterView>;
  /** The number of nodes, including those that are down. */
  nodes: number;
  /** The number of nodes that are up. */
  live: number;
  /** A bitmap of the nodes that are up, least significant bit first. */
  up: Array<number>;
  /** The nodes that drop messages instead of forwarding them. */
  droppers: Array<number>;
  /** The progress of the current long-running job, such as building the network, if there is one. */
  work: JobProgressView | null;
  /**
   * True if a comparison of overlay networks is running. `advance` continues it along with the
   * current job.
   */
  comparing: boolean;
  /** Virtual time, in microseconds. */
  now: number;
  /** The number of messages and timers handled. */
  events: number;
  /** The simulator's memory for all routing tables, in bytes. */
  bytes: number;
  /** True if there is a user action to undo. */
  can_undo: boolean;
  /** True if there is a user action to redo. */
  can_redo: boolean;
  /** The kinds of user action that this overlay network supports: `kill`, `move`, ... */
  verbs: Array<string>;
  /** The properties with their verdicts. */
  lanes: Array<OverlayPropertyStatus>;
  /** The last lookup that the user started. */
  route: RouteView | null;
  /** The state of the user's last lookup, if the user forwards it hop by hop. */
  hand: ManualLookupView | null;
  /** Statistics of all lookups since the network last changed. */
  measured: LookupStatsView;
  /** Lookup statistics for successive intervals of virtual time, oldest first. */
  samples: Array<IntervalStatsView>;
  /**
   * In One-Hop, the parts into which the identifier ring is divided: slices, and units within
   * them.
   */
  arcs: Array<RingUnitView>;
  /**
   * The messages that announced the last join or departure, in networks that notify all nodes.
   * Of more than 4,000, it has those between slice leaders and those in the event's own slice.
   */
  wave: Array<DisseminationView>;
  /** That join or departure, with the time at which each node learned of it. */
  event: MembershipEventView | null;
  /**
   * The fewest adjacent nodes whose simultaneous failure may break delivery, if the paper gives
   * a bound: half the leaf set size in Pastry.
   */
  breaking: number | null;
}

/** A command whose place in the log of a replica another entry has taken. */
export interface OverwrittenEntry {
  /** The id of the replica's process. */
  process: number;
  /** The log index. */
  index: number;
  /** The name of the command, such as `command 7`. */
  command: string;
}

/** Values from a figure of a paper. */
export interface PaperFigureView {
  /** A reference to the figure. */
  source: string;
  /** The values, in ten thousandths. */
  values: Array<number>;
}

/** The group under which a parameter is listed. */
export type ParameterGroup = "basics" | "algorithm" | "lookups" | "network" | "timing" | "failures" | "churn";

/** A parameter of the scenario. */
export interface ParameterView {
  /** The parameter's key in scenario URLs. */
  name: string;
  /** The display name. */
  title: string;
  /** A description of the parameter's effect. */
  help: string;
  group: ParameterGroup;
  /** The parameter's current value, as written in a scenario URL. */
  value: string;
  /** The parameter's default value. */
  usual: string;
  /** The allowed values: (value in URLs, display name). Empty for a numeric parameter. */
  options: Array<[string, string]>;
  /** True for an on/off parameter; `options` then has its two values, off first. */
  flag: boolean;
  /** The minimum value of a numeric parameter. */
  low: number;
  /** The maximum value of a numeric parameter. */
  high: number;
  /** True if the number is in thousandths. It is displayed and typed as a percentage. */
  per_mille: boolean;
  /** True if the parameter's value is free text. */
  text: boolean;
}

/** A `box` around the participants from `first` to `last`. */
export interface ParticipantGroup { title: string; tint: Tint | null; first: number; last: number }

/** A cell of a node's table. */
export interface PeerCell {
  text: string;
  /** The process that the cell names. It is struck through if that process is down. */
  node: number | null;
  /** True if the node routes the latest lookup's key through this entry. */
  is_used: boolean;
  /** The correct content, if the entry is stale. */
  correction: string | null;
  /** True for the heading of a row. */
  is_heading: boolean;
  /** A remark below the text. */
  note: string | null;
}

/** A reference from one node to another. */
export interface PeerPointer {
  /** The process number of the target. */
  to: number;
  kind: PointerKind;
  /** The number of the finger or routing table row, as the node's table shows it. */
  index: number;
}

/** A table of one node, such as its finger table. */
export interface PeerTable {
  /** The display name. */
  title: string;
  /** The column headings; empty if the table has none. */
  columns: Array<string>;
  rows: Array<Array<PeerCell>>;
}

/** One node of a small overlay. */
export interface PeerView {
  /** The node's identifier. */
  id: number;
  /** False before the node has joined and after it has left. A crash does not change it. */
  is_member: boolean;
  /** True if the user has dragged the node away from its initial position. */
  is_moved: boolean;
  /** True if the node has a name besides its identifier. */
  is_named: boolean;
  /** The nodes that this one knows. Pointers of one kind are in order of preference. */
  pointers: Array<PeerPointer>;
  /** The keys that the node believes it owns: (first, last), clockwise and inclusive. */
  claim: [number, number] | null;
  /** A short remark that is marked at the node, such as `has not heard yet`. */
  mark: string | null;
  tables: Array<PeerTable>;
}

/** One sequence number across all views. */
export interface PhaseChart {
  sequence: number;
  /** The nearest lower sequence number that has a chart. */
  previous: number | null;
  /** The nearest higher sequence number that has a chart. */
  next: number | null;
  /** True if the user has chosen the sequence number. */
  is_followed: boolean;
  /** The number of replicas. They are the first processes. */
  replicas: number;
  quorum: number;
  /** The number of faulty replicas that the run is configured to tolerate. */
  faults: number;
  /** The most important views, in ascending order. */
  views: Array<ChartView>;
  /** The numbers of all views that concern the sequence number, the most important first. */
  priority: Array<number>;
  /** The view whose votes matter most. */
  main_view: number;
  outages: Array<Outage>;
  /** The client, if its request is ordered in one view and has no rival. */
  client: ChartClient | null;
  /** The first two results of correct replicas that differ; empty if none do. */
  conflict: Array<ChartMark>;
}

/** The table that a pointer comes from. */
export type PointerKind = "successor" | "leaf" | "finger" | "row" | "contact" | "evicted";

/** The effect of a click on a process, in place of a crash. */
export interface ProcessClick {
  /** A verb whose object is the process: `restart`. */
  verb: string;
  /**
   * The actions for each process, in the syntax of links: `crash.0;recover.0`. Empty if a click on
   * it does nothing now.
   */
  acts: Array<string>;
}

/** The state of a process: up, paused or crashed. */
export type ProcessStatus = "up" | "paused" | "crashed" | "stopped";

/** The state of one process at a step, as the page displays it. */
export interface ProcessView {
  /** The process's number, from 0. */
  id: number;
  /** The process's display name, such as `p0`. */
  name: string;
  status: ProcessStatus;
  /** The display name of the process's status. */
  status_title: string;
  /** The process's role, if the protocol has roles. */
  role: RoleView | null;
  /** The process's horizontal position in the drawing, 0 to 1000. */
  x: number;
  /** The process's vertical position in the drawing, 0 to 1000. */
  y: number;
  /** The extra latency of the process's messages, in milliseconds; 0 unless it is slow. */
  lag: number;
  /** The reading of the process's local clock, in microseconds. */
  clock: number;
  /** The offset of the process's clock from virtual time, in microseconds. */
  clock_offset: number;
  /** The drift of the process's clock, in parts per million. */
  clock_drift: number;
  /** The most important values of the process's state. */
  glance: Array<StateField>;
  /** A few words that the network drawing shows in place of the state: `wants X`. */
  caption: string | null;
  /** The process's volatile state, which a crash erases. */
  state: Array<StateField>;
  /** The process's state in stable storage. */
  stable: Array<StateField>;
  /** The timers that the process has set and that have not fired yet. */
  timers: Array<TimerView>;
  /** Descriptions of the options of the process's next random choice; empty if it makes none. */
  choices: Array<string>;
  /** The process's progress towards the quorum that it is waiting for, if any. */
  gathering: QuorumProgress | null;
  /** The value that the process decided, if any. */
  decided: number | null;
  /**
   * If the process will crash during its next event: the number of effects, such as sends, that
   * happen before the crash.
   */
  doomed: number | null;
  /** The ways in which the process is allowed to fail. */
  fails: FailureModel;
  /**
   * True if the process is or was Byzantine. The properties make no guarantee about such a
   * process.
   */
  traitor: boolean;
  /** The process's current Byzantine behaviour: (identifier, display name). */
  conduct: [string, string] | null;
  /** The messages that the process can replay if it is Byzantine, oldest first. */
  seen: Array<ReplayableMessage>;
}

/** The editable program that the processes run. */
export interface ProgramView {
  source: string;
  /** The errors that prevent the program from running. */
  mistakes: Array<DiagnosticView>;
  /** Probable errors that do not prevent the program from running. */
  warnings: Array<DiagnosticView>;
  /** The line of a warning that withholds the tick, such as a difference from Python. */
  difference_line: number | null;
  /** The first and last line (from 1) that the last step executed. */
  ran: [number, number] | null;
  /** True if the program assumes that no process crashes. */
  rules_out_crashes: boolean;
}

/** The result of a search for one property. The least certain results come first. */
export type PropertyResult = "not_checked" | "not_proved" | "refuted" | "holds" | "reached";

/** The result for one property. */
export interface PropertyRow {
  name: string;
  title: string;
  result: PropertyResult;
  /** The reason or the condition of the result, as sentences. May be empty. */
  note: string;
}

/** A property with its verdict. */
export interface PropertyStatus {
  /** The property's name in scripts: `agreement`. */
  name: string;
  /** The property's display name. */
  title: string;
  verdict: VerdictStatus;
  /** The verdict's display name. */
  verdict_title: string;
  /** The reason for the verdict, in one sentence. */
  why: string;
  /** The numbers of the steps that are evidence for the verdict. */
  witness: Array<number>;
  /** The processes that contradict each other in a violation, if the property names them. */
  conflicting: Array<number> | null;
  /** The verdict's history in the run: (step at which it changed, new verdict). */
  strip: Array<[number, VerdictStatus]>;
  /** A URL that opens the checked history of operations in the history editor. */
  history: string | null;
  /** The progress of a pending liveness property: `3 of 5 decided`, or `stuck`. */
  progress: string | null;
  /** True if the property cannot come to hold without a repair. */
  is_stuck: boolean;
  /** True if it is stuck only for processes that are cut off from a quorum, which goes on. */
  awaits_minority: boolean;
  /** True if the running processes are done, and the verdict is pending only for crashed ones. */
  awaits_only_crashed: boolean;
  /** True if the verdict `holds` must not get a tick, because of a warning about the program. */
  is_unproved: boolean;
}

/** Actions that an [`Outcome`] offers as a button. */
export interface Proposal {
  /** The button's label: `Restart p0`. */
  label: string;
  /** The actions in the syntax of links, without step numbers: `recover.0`. */
  act: string;
  /** The step after which the actions are applied. */
  step: number;
}

/** One protocol of the gallery. */
export interface ProtocolView {
  /** The protocol's identifier in URLs. */
  name: string;
  /** The display name. */
  title: string;
  /** The protocol's purpose, in a sentence. */
  about: string;
  /** The paper that the implementation follows. */
  paper: string;
  /** The protocol's built-in scenarios. */
  scenarios: Array<ScenarioView>;
  /** The protocol's papers, as entries in the timeline of distributed computing. */
  milestones: Array<MilestoneView>;
  /** The URL of an exercise: the protocol as a user-written program with one idea left out. */
  exercise: string | null;
}

/** The progress of a process towards a quorum. */
export interface QuorumProgress {
  /** The display name of the kind of reply. */
  title: string;
  /** The processes that have replied. */
  have: Array<number>;
  /** The size of the quorum. */
  need: number;
  /** The proposed value that the replies support. */
  mark: number | null;
}

/** A variable of one process at a violation. */
export interface ReadVariable {
  /** The process and the variable: `p0.committed`. */
  name: string;
  value: string;
  /** The part of the value that violates the property. */
  part: string;
  /** The step that last wrote the variable; null if it has its initial value. */
  written: number | null;
}

/** The result of an overlay's maintenance in free play. */
export type RepairResult = "repaired" | "paused" | "failed";

/** The progress of the maintenance after a fault or a join. */
export interface RepairView {
  /** The heading, such as `Repair of the ring`. */
  title: string;
  /**
   * The changes since that fault or join, in the order of the nodes' identifiers. There is at
   * least one.
   */
  changes: Array<TableChange>;
  /** True if the latest lookup belongs to an earlier move, so that the pictures leave it out. */
  hides_lookup: boolean;
}

/** A message that a Byzantine process can replay. */
export interface ReplayableMessage {
  /** The message ID: `2-4`. */
  id: string;
  /** The sender. */
  from: number;
  /** The receiver. */
  to: number;
  /** The display name of the message's kind. */
  title: string;
  /** A description of the message's content. */
  text: string;
}

/** A replica of the log. */
export interface ReplicaView {
  /** The id of the replica's process. */
  process: number;
  /** The display name of the replica's role, such as leader. */
  part: string;
  /** True for the leader. */
  leads: boolean;
  /** The display name of the replica's process. */
  name: string;
  role: RoleView | null;
  status: ProcessStatus;
  /** True if the replica is or was Byzantine. */
  byzantine: boolean;
  /** The index up to which the replica knows that all entries have passed the last phase. */
  commit_index: number;
  /** The leader's (nextIndex, matchIndex) for this replica, if it tracks them. */
  progress: [number, number] | null;
}

/**
 * A replicated log as each replica holds it. Every entry advances through the same phases, such as
 * stored and committed.
 */
export interface ReplicatedLogView {
  /** The display name of the log. */
  title: string;
  /** The display names of the phases that a log entry goes through, in order. */
  stages: Array<string>;
  /** The replicas. */
  holders: Array<ReplicaView>;
  /** The entries in order. */
  rows: Array<LogRowView>;
  /** The log index that the outcome names, or else the one that the replicas are working on. */
  focus: number | null;
  /** True if the logs can diverge. They are compared by the terms of their entries. */
  parts: boolean;
  /** The protocol's word for a term; empty if logs cannot diverge. */
  number: string;
  /** The protocol's word for a log index. */
  index_title: string;
  /** The protocol's name for the replicas' `commit_index`. */
  commit_title: string;
  /** True for a list in a program. Its indices are shown from 0, and its entries without terms. */
  is_list: boolean;
  /** The lost command that the outcome or a chapter tells of. */
  overwritten: OverwrittenEntry | null;
}

/**
 * A segment of One-Hop's identifier ring. The ring is divided into slices, and each slice into
 * such units.
 */
export interface RingUnitView {
  slice: number;
  /** The unit's index within its slice. */
  unit: number;
  /** The first node of the unit. */
  first: number;
  /** The number of nodes in the unit, up or down. */
  count: number;
  /** The node that leads this unit of the ring, if any. */
  leader: number | null;
  /** The node that leads the slice containing this unit, if any. */
  slice_leader: number | null;
}

/** The class of a role, which determines the shape of a process. */
export type RoleKind = "leader" | "candidate" | "follower" | "client";

/** The role that a process believes it has. */
export interface RoleView {
  kind: RoleKind;
  /** The protocol's name for the role, such as `primary`, or `crashed`. */
  title: string;
  /** The process's term, ballot or view: (number, display text such as `term 2`). */
  term: [number, string] | null;
  /** True for a leader that nobody elected, such as the proposer with the highest ballot. */
  is_unelected: boolean;
}

/** The result of one bounded search for a counterexample ([`SearchRound`]). */
export interface RoundResult {
  /** The number of global states visited. */
  configurations: number;
  /** The number of randomized searches that were run. */
  samples: number;
  /**
   * For an exhaustive search: the largest fault budget within which no violation exists. 255
   * marks a kind of fault that has no effect.
   */
  excluded: FaultBudget | null;
  /** True if the processes accept client requests, which an exhaustive search does not issue. */
  omits_requests: boolean;
  /** True if an exhaustive search gave up because its memory was full. */
  is_full: boolean;
  /** The properties that were checked, as a list for display. */
  properties: string;
  /**
   * Other findings, such as a deadlock, of an exhaustive search that found no violation, as text
   * for display.
   */
  besides: string;
  /** The user actions that lead to a state that cannot make progress, if the search found one. */
  stuck: string | null;
  /** The explanation of `stuck`. */
  stuck_cause: StuckCause | null;
  /** True if a check of a program has given up before it had an answer. */
  gave_up: boolean;
  finding: Counterexample | null;
  /**
   * For a randomized search, or one with a counterexample: its fault budget.
   * 255 marks a kind of fault that cannot occur.
   */
  sampled: FaultBudget | null;
  scope: SearchScope;
  /** The handlers of a user's program that did not run. */
  unreached: Array<string>;
  /** The result of this search for each property, apart from its counterexample. */
  outcomes: Array<PropertyRow>;
  /** For a simulated round: its runs, unless the protocol has no property for it. */
  simulated: SimulatedRuns | null;
  /** For a user's program: what this round and the earlier ones from the same open run have met. */
  observed: Observations | null;
}

/** A lookup, hop by hop. */
export interface RouteView {
  /** The node that started the lookup. */
  from: number;
  /** The key, in hexadecimal. */
  key: string;
  /** The 32 highest bits of the key. */
  at: number;
  /** The bits per digit of identifiers; null if they are not compared by digits. */
  bits: number | null;
  /** The length of the prefix that the first node shares with the key, in digits. */
  shared: number;
  /** The hops in order. */
  hops: Array<HopView>;
  /** For each hop, the part of the sender's table that chose it, if it is known. */
  tables: Array<PeerTable>;
  /** The node at which the lookup ended. */
  end: number;
  /** A description of how the lookup ended. */
  outcome: string;
  /** True if the lookup ended at the node responsible for the key. */
  right: boolean;
  /** The owner of the key: the live node that is responsible for it. */
  owner: number | null;
  /** The distance travelled, in thousandths of a unit. */
  travelled: number;
  /** The direct distance from the first node to the last. */
  direct: number;
  /** The number of timeouts. */
  timeouts: number;
  /** The number of messages, including unanswered ones. */
  messages: number;
}

/** A request of a lookup or a join, with the reason for its receiver. */
export interface RoutedHop {
  from: number;
  to: number;
  transit: Transit;
  /** The network distance, as the latency without jitter, in microseconds. */
  latency: number;
  choice: RoutingChoice;
}

/** The way in which a node chose a next hop. */
export interface RoutingChoice {
  /** The rule in a few words, such as `row 1`. */
  rule: string;
  /** The rule in a sentence. */
  why: string;
  /** The surroundings of the entry that was used, as they were then. */
  table: PeerTable;
  /** The range of the leaf set, if it decided: (first, last), clockwise. */
  range: [number, number] | null;
  /** In an iterative lookup, the process whose answer named the receiver. */
  referrer: number | null;
}

/** The first step at which a run differs from the same run without a rule. */
export interface RunDifference {
  /** The step; null if none of the first 1,000 steps differs. */
  step: number | null;
  /** The description of that step in the other run. Empty if the other run has ended. */
  other: string;
  /** The parameters that the other run has changed, with their values there. */
  settings: Array<[string, string]>;
  /** True if the moves are those of a scenario or a counterexample, and not the user's. */
  is_scripted: boolean;
}

/** The last steps of a run. Either may lie ahead of the steps that have been simulated. */
export interface RunEnds {
  /**
   * The last step of the opened link as a shared run, an embed or a figure, unless the run is
   * over before that.
   */
  shared: number;
  /** True if neither the link nor its run has an end, so that `shared` is just a usual length. */
  is_default: boolean;
  /** The last step of the timeline: that of the outcome, of the script or of the steps so far. */
  timeline: number;
}

/** The decisions and verdicts that a run reaches if it continues without further user actions. */
export interface RunOutcomeView {
  /** The step that was reached. */
  step: number;
  /** A description of the decisions and verdicts. */
  told: string;
  /** The decided value, if there is exactly one. */
  decided: string | null;
  /** The process that decided first. */
  first: string | null;
}

/** The state of a run at one step, as the page displays it. */
export interface RunView {
  /** The protocol's identifier in URLs. */
  protocol: string;
  /** The protocol's display name. */
  algorithm: string;
  /** The views that open in the first and the second pane. */
  opens: [ViewKind, ViewKind];
  /** The protocol-specific parts of the row of actions. */
  actions: ActionHints;
  /** The name of the lesson about this protocol. */
  lesson: string | null;
  /** The run's display name. */
  title: string;
  /** A description of the scenario. */
  about: string;
  /** The same scenario under another protocol. */
  beside: CounterpartRun | null;
  /** The injected bugs that are enabled. */
  broken_rules: Array<InjectedBug>;
  /** The built-in scenario that the run started from. */
  scenario: string | null;
  /** The program, if the protocol is user-written. */
  program: ProgramView | null;
  /** The step that is shown. */
  step: number;
  /** The number of steps simulated so far on this branch. The run may go on. */
  steps: number;
  /** The step at which the scenario URL asked to open the run. */
  target: number;
  /** The steps at which the shared run and the timeline end. */
  ends: RunEnds;
  /** Virtual time at this step, in microseconds. */
  now: number;
  /** The next step, if there is one. */
  coming: NextStep | null;
  /**
   * True if events happen in the order of their due times. In an asynchronous schedule any
   * waiting event may be next.
   */
  timed: boolean;
  /** True if nothing more happens without a user action. */
  quiescent: boolean;
  /** A digest of everything up to this step, 16 hexadecimal digits. */
  digest: string;
  /** The properties with their verdicts. */
  lanes: Array<PropertyStatus>;
  /** The names of up to three properties that are always shown. */
  main_properties: Array<string>;
  /** The name of the property to report, if any is violated or has become impossible. */
  failed_property: string | null;
  /** The processes by number. */
  processes: Array<ProcessView>;
  /** The messages in transit. Of very many, only the next to arrive and those that are held. */
  messages: Array<MessageView>;
  /** The number of messages in transit, including unlisted ones. */
  under_way: number;
  /** The IDs of the messages in transit that a scripted run never delivers. */
  undelivered: Array<string>;
  /** The kinds of message and the processes, such as `p4`, that the run's figure leaves out. */
  hidden: Array<string>;
  /** The network links that have recently lost messages, the latest first. */
  losses: Array<LossView>;
  /**
   * The lag that makes a process slower than the protocol's timeouts, in milliseconds; 0 if
   * latencies have no effect on the run.
   */
  edge_lag: number;
  /**
   * The network links that the protocol uses, as (from, to); empty if each process sends to all
   * others.
   */
  topology: Array<[number, number]>;
  /** The network links that are cut, as (from, to). */
  cuts: Array<[number, number]>;
  /** The default fault rates and extra delay of a network link. */
  quality: LinkQualityView;
  /** The network links that have their own fault rates or delay. */
  links: Array<NetworkLinkView>;
  /**
   * True for a manual run: nothing happens by itself, so the user can draw messages anywhere in
   * it.
   */
  by_hand: boolean;
  /** The clocks whose timestamps are shown at events. */
  clocks: ShownClocks;
  /** The minimum latency of a network link, in microseconds. */
  base: number;
  /** The latency per unit of distance, in microseconds. */
  per_unit: number;
  /** The maximum random latency, in milliseconds. */
  jitter: number;
  /** True if network links deliver messages in the order sent. */
  fifo: boolean;
  /** A one-sentence description of this step. */
  happened: string;
  /** The keys of the algorithm's rules that this step uses, that of its trigger first. */
  rules: Array<string>;
  /** The numbers that the rules have in this run, such as the size of a quorum. */
  rules_note: string | null;
  /** The rule of which a clause is switched off. */
  off_rule: OffRule | null;
  /** The comparison with the run from which the `switch` command has made this branch. */
  difference: RunDifference | null;
  /**
   * Whether the same moves also make `failed_property` fail with all rules restored. Null if no
   * rule is off, nothing has failed, or the failure comes after the first 1,000 steps.
   */
  fails_with_rule: boolean | null;
  /** The branches in the order in which they were made. */
  branches: Array<BranchView>;
  /** True if there is a user action to undo. */
  can_undo: boolean;
  /** True if there is a user action to redo. */
  can_redo: boolean;
  /** The URL fragment, including `#`, that reopens exactly this run and step. */
  link: string;
  /**
   * Warnings for the user, such as an action that could not be applied or a URL from another
   * version.
   */
  warnings: Array<string>;
  /** The user's notes on steps, which are stored in the scenario URL. */
  notes: Array<StepNote>;
  /** The parameters of the scenario. */
  parameters: Array<ParameterView>;
  /** The requests that a process accepts. */
  inputs: Array<InputView>;
  /** The timing model, as written in a scenario URL: `timed`, `async`, `gst.300`. */
  schedule: string;
  /** A description of the timing model. */
  schedule_title: string;
  /**
   * The crash semantics (which state a crash erases), as written in a scenario URL:
   * `stable.lost.kept.lost`.
   */
  crashes: string;
  /** A description of the crash semantics. */
  crashes_title: string;
  /** The kinds of message in the run so far: (name in code, display name). */
  kinds: Array<[string, string]>;
  /** The names of proposed values, by number; empty if they are shown as numbers. */
  values: Array<string>;
  /**
   * The Byzantine behaviours that a process can be given: (identifier, display name). Empty if
   * the protocol has no Byzantine faults.
   */
  conducts: Array<[string, string]>;
  /** The number of Byzantine processes tolerated, if the protocol has such faults. */
  tolerated: number | null;
  /** The template of a link in which f of n replicas try to get quorums for two requests. */
  quorum_attack: string | null;
  /** True if the page offers the history of the clients' operations. */
  has_history: boolean;
  /** The latest client operations, if the page offers their history. Times are steps. */
  operations: Array<OperationView>;
  /** The replicated log, if the protocol has one. */
  ledger: ReplicatedLogView | null;
  /** The grid of ballots, rounds or the like, if the protocol has one. */
  grid: GridView | null;
  /** One sequence number across all views, if the protocol is PBFT. */
  phases: PhaseChart | null;
  /** A summary of the protocol's progress, if it provides one. */
  account: SummaryView | null;
  /** A quantity plotted over time, if one of the properties sets a bound on it. */
  curve: TimeSeriesView | null;
  /** The length, faults and stops of the run's script. */
  script: ScriptView;
  /**
   * The outcome of the last intervention, which may lie ahead. Null if the run has only the
   * interventions of its built-in scenario, or none.
   */
  outcome: Outcome | null;
  /** What a run without an outcome has come to: a failed property, or its result at its end. */
  conclusion: Outcome | null;
  /** The title, pictures and named actions of the simple screen. */
  screen: ScreenView;
  /** The challenge by which the run is judged; null in free play. */
  challenge: ChallengeView | null;
  /** The identifiers, pointers and tables of the nodes, if the protocol is an overlay. */
  overlay: IdSpaceView | null;
  /** The size of the trace, if the run is written as a sequence diagram. */
  trace: TraceCounts | null;
  /** The structure of the trace's text; empty for other runs. */
  outline: TraceOutline;
  /** The values in the diagram of a program; null for other runs, and late in a long one. */
  value_bands: ValueBands | null;
}

/** A warning that a step of a program has met. */
export interface RunWarning {
  line: number;
  /** The number that stands for its text in links. */
  kind: number;
  text: string;
}

/** One scenario of the gallery. */
export interface ScenarioView {
  /** The scenario's identifier. */
  name: string;
  /** The display name. */
  title: string;
  /** A one-sentence description. */
  about: string;
  /** The idea that the scenario illustrates. */
  idea: string;
  /** The URL fragment, including `#`, that opens the scenario at its first step. */
  link: string;
  /** The step at which the expected verdicts hold. */
  until: number;
  /** The verdicts expected at step `until`. */
  expect: Array<ExpectedVerdict>;
  /** The injected bugs that are enabled: (parameter, value), as written in a scenario URL. */
  broken: Array<[string, string]>;
}

/** One point in a side-by-side comparison. */
export interface SceneView {
  /** The caption. */
  about: string;
  /** The scenario URL of the run at this point. */
  link: string;
  ledger: ReplicatedLogView;
}

/** The parts of the simple screen that depend on the algorithm. */
export interface ScreenView {
  /** The title in free play. Its second part names the bug or the clause that is off, or is empty. */
  headline: [string, string];
  /** The algorithm's promise: `Five processes must choose one value.` Empty if it has none. */
  promise: string;
  /** The title of the algorithm's first challenge: `Get two leaders at once.` Empty if it has none. */
  challenge: string;
  /** The challenges of the algorithm, or those that the open one is among. */
  ladder: Ladder | null;
  /** One or two pictures. Of two, the first is the network. */
  pictures: Array<ViewKind>;
  /** True if the second picture needs two thirds of the width. */
  is_wide: boolean;
  /** True if the protocol keeps running after an outcome, as Raft does. */
  is_endless: boolean;
  /** The link of the algorithm's opening run, with the bugs that this run has. */
  opening: string;
  /** True if this run is that opening run, whatever the user has done to it since. */
  is_opening: boolean;
  /**
   * True if a message can be sent, moved or dropped anywhere in a run that is not `by_hand`, and
   * all other events keep their order.
   */
  keeps_drawing: boolean;
  /** The named actions. */
  buttons: Array<ActionButton>;
  /** The user's actions on this branch, in the order of their steps. */
  acted: Array<UserAction>;
  /** The number of the run: 1, until an action starts a new one. A link does not keep it. */
  run_number: number;
  /** The announcement of the run, if the last action has started it. */
  announcement: Announcement | null;
}

/** The planned course of a run. It includes steps that have not been played yet. */
export interface ScriptView {
  /** The last step of the script; 0 if the run has none. The run may continue after it. */
  length: number;
  /** The injected faults and repairs, in the order of their steps. */
  faults: Array<ScriptedFault>;
  /** The steps that have a caption, in order. A step has at most one stop. */
  stops: Array<Stop>;
  /** The first violation of a safety property, if the script or the steps so far contain one. */
  violation: ViolationView | null;
  /**
   * The liveness property of a program that is false when its run ends, unless the run has a
   * violation.
   */
  missed_goal: ViolationView | null;
  /** The notes that a figure's diagram writes at events. A step has at most one. */
  points: Array<EventNote>;
  /**
   * If an injected bug needs a restart and the failure model forbids restarts: the value of the
   * parameter `crashes` that allows them.
   */
  allow_restarts: string | null;
  /** True if the user has changed the run since it was opened from a link. */
  is_changed: boolean;
  /** True if the run has exactly the settings and interventions of its built-in scenario. */
  is_built_in: boolean;
  /** True if no intervention follows the violation, as in a run that a search has found. */
  is_counterexample: boolean;
  /** The step of the user's last intervention up to the current step; 0 if there is none. */
  intervened_at: number;
  /** The what-ifs of the built-in scenario, unless the run differs from it. */
  what_ifs: Array<WhatIf>;
  /** The picture that the built-in scenario names, unless the run differs from it. */
  picture: ViewKind | null;
  /**
   * The IDs of the messages in flight that the coming chapter is not about; null if no chapter
   * fades any at the current step.
   */
  faded: Array<string> | null;
  /**
   * The ballot, term or view of the coming chapter, named like the `instance` of an arrow. At
   * the result, that of the most important chapter.
   */
  attempt: string | null;
}

/** An injected fault, or the repair of one. */
export interface ScriptedFault {
  step: number;
  kind: FaultKind;
  /** A short description: `p3 crashes`. */
  title: string;
}

/** Assumptions that restrict the runs of a search, besides its fault budget. */
export interface SearchAssumptions {
  /** True if FIFO network links lose no message, unless the run gives them a loss rate. */
  lossless_fifo: boolean;
  /** True for a task, whose author has chosen the start and the program's declarations. */
  is_task?: boolean;
  /** The index of the only property to check; null for all. */
  property?: number | null;
}

/** The bounds of a search that found no counterexample. */
export interface SearchBounds {
  /** A description of the result and its bounds. */
  told: string;
  /** True if every run within the fault budget was visited; false if the search was cut off. */
  is_complete: boolean;
}

/** The systems in which to look for a counterexample to the open run. */
export interface SearchPlan {
  /** At least one system, the most promising first. */
  systems: Array<SearchSystem>;
  /** The injected bug's own scenario, for a search that finds nothing. */
  prepared: ShownFinding | null;
}

/**
 * One bounded search for a counterexample, exhaustive or randomized. Its result depends only on
 * the state in which it starts.
 */
export type SearchRound =
  | { exhaustive: { faults: FaultBudget; most: number } }
  | { proof: { faults: FaultBudget; work: number } }
  | { random: { limits: FaultBudget; from: number; work: number } }
  | { simulated: { nth: number; limits: FaultBudget; drops_assumptions: boolean } }
  | "delays"
  | "more_delays";

/** The runs and properties that a search covers, besides its fault budget. */
export interface SearchScope {
  /** True if the processes run a user's program. */
  is_program: boolean;
  /**
   * True if the user's program defines buttons (client requests), which only randomized searches
   * press.
   */
  has_buttons: boolean;
  /** True if no message is lost. */
  is_lossless: boolean;
  /** The program's properties that the search does not check, as a list for display. */
  unchecked: string;
  /** The declared system model, as a sentence for display. Empty if nothing is declared. */
  assumptions: string;
  /**
   * The largest fault budget that the declared system model can use; 255 means no limit. Its
   * `lies` count Byzantine processes, as do those of all budgets under this model.
   */
  max_faults: FaultBudget | null;
  /** The runs of the declared system model that every search leaves out, as sentences for display. */
  model_bounds: string;
  /** The periodic rounds in a run of an exhaustive search, over all nodes. Randomized searches take more. */
  rounds: number;
  /**
   * The messages that Byzantine processes make up in a run of an exhaustive search. Randomized
   * searches let them make up more.
   */
  made_up_messages: number;
  /** The step at which the search begins. */
  first_step: number;
  /** The settings of the program that differ from those in its text, as in `unique_key = True`. */
  changed_settings: Array<string>;
  /** True if a search can look for a run that breaks the protocol's liveness assumptions. */
  has_liveness_assumptions: boolean;
  /** The names of proposed values, by number. A value past the end has none. */
  values: Array<string>;
  /** The result for each property before any search. */
  properties: Array<PropertyRow>;
  loss: LossBound;
  /** The kind of crashes, for display. */
  crash_title: string;
  /** The behaviours of the simulator that every search leaves out, as noun phrases. */
  omissions: Array<string>;
  /** True if the run depends on requests, which only randomized searches make. */
  needs_requests: boolean;
  /** The number of processes. */
  processes: number;
  /** The number of those processes that are clients of the others. */
  clients: number;
  /** True if the protocol serves commands or requests, of which exhaustive searches submit no new ones. */
  omits_commands: boolean;
  /** The faults that the protocol exists to tolerate. A search without them verifies nothing. */
  tolerated: FaultBudget;
  /** True if a link is cut at the start. No search heals it. */
  has_cuts: boolean;
  /** The timeouts that a change of leader needs; 0 if the protocol never replaces a leader. */
  leader_change_timeouts: number;
  /** True if a bug is injected. No search then verifies the protocol. */
  has_bug: boolean;
  /** True if the program has `assert` statements, which `no-errors` then stands for. */
  has_assertions: boolean;
  /** True if the program contains a call of `now()`. Only simulated runs advance its clocks. */
  reads_clocks: boolean;
  /** The way in which the start breaks the program's assumptions, as sentences. Nothing is searched then. */
  breach: string | null;
}

/** A run from which a search starts. */
export interface SearchSystem {
  kind: SystemKind;
  link: string;
  step: number;
  /** The way in which it differs from the open run, as a sentence. Empty for that run. */
  note: string;
  /** The faults with which an exhaustive search should run early. */
  proof: FaultBudget | null;
}

/** The kind of state that the model checker searches for. */
export type SearchTarget = "violation" | { decision_other_than: number };

/** A topic in the gallery's search index. */
export interface SearchTopic {
  /** The topic's names and abbreviations in both languages, in lower case. */
  names: Array<string>;
  /** The runs that illustrate the topic: protocol names, or `protocol/scenario`. */
  runs: Array<string>;
  /** The names of the lessons about the topic. */
  lessons: Array<string>;
  /** If the gallery does not cover the topic: a note that says so and names the closest match. */
  missing: string | null;
}

export type SectionKind =
  | { note: [number, number] }
  | "open"
  | "branch"
  | "close"
  | { shade: Tint }
  | { activate: number }
  | { deactivate: number }
  | { create: number }
  | { destroy: number };

/** A later result to which an [`Outcome`] offers to play. */
export interface Sequel {
  /** The button's label: `Play the view change`. */
  label: string;
  /** The step by which every client is answered. */
  step: number;
}

/** The course of one process's clock relative to real time. */
export interface Series {
  process: number;
  /** (virtual time, offset) pairs in order, in microseconds. A jump is two points at one time. */
  points: Array<[number, number]>;
  /** The current rate at which the offset grows, in parts per million. */
  drift: number;
  /** True if the process is down, so that its clock does not count. */
  is_down: boolean;
}

/**
 * The logical clocks whose timestamps are shown at the events of a run. Written in a scenario URL
 * as `lamport.vector.hidden`.
 */
export interface ShownClocks {
  lamport?: boolean;
  vector?: boolean;
  hybrid?: boolean;
  /** True if the timestamps are hidden, so that the reader can work them out first. */
  hidden?: boolean;
}

/** A counterexample, with the link of the run that shows it. */
export interface ShownFinding { finding: Counterexample; link: string }

/** One protocol's column in a side-by-side comparison of the same scenario. */
export interface SideBySideRun {
  /** The protocol's display name. */
  title: string;
  /** The run at each compared point. Every run of a comparison has the same number of points. */
  scenes: Array<SceneView>;
}

/** The runs that were simulated without a conclusive counterexample. */
export interface SimulatedRuns {
  /** The names of the properties. */
  properties: Array<string>;
  /** The properties, as a list for display. */
  titles: string;
  is_liveness: boolean;
  runs: number;
  /** The further runs that broke an assumption or reached the memory limit. */
  discarded: number;
  /** The faults in the runs, as a list for display. */
  faults: string;
  /** The reason why no run was simulated, as a sentence. */
  skipped: string | null;
  /** The claim of an exhaustive search of all fair runs, as a sentence. */
  proof: string | null;
  /** A run that made no progress, for no known reason. */
  stall: Counterexample | null;
}

/** The progress of a join or a departure that every node must learn of. */
export interface SpreadView {
  /** The event, such as `N4 is gone`. */
  title: string;
  /** The process that joined or departed. */
  subject: number;
  /** The live members that know of the event. */
  informed: Array<InformedNode>;
  /** The recent messages that carried it. */
  trail: Array<TrailMessage>;
}

/** A labelled value of a process's state. */
export interface StateField {
  /**
   * The name by which scripts find the field. It depends on the language, but not on the
   * version.
   */
  name: string;
  /** The label to display. */
  title: string;
  /** The current value. */
  value: string;
  /** The proposed value that the field holds, if any, which determines its colour and shape. */
  mark: number | null;
  /** True if the current step changed the value. */
  changed: boolean;
  /** The value before the current step, if that step changed it. */
  was: string | null;
}

/** A change of a process's status in a step. */
export type StatusChange = "crash" | "recover" | "pause" | "resume";

/** A user's note attached to a step. */
export interface StepNote {
  /** The step that the note is attached to. */
  step: number;
  /** The text as its author typed it, never markup. */
  text: string;
}

/** A step of a run that has a caption. */
export interface Stop {
  step: number;
  kind: StopKind;
  /** The process at which the step happens, if it is known. */
  process: number | null;
  /** A few words: `p0 wins term 2`. */
  title: string;
  /** One or two sentences, or nothing. For a note: its whole text, which is never markup. */
  caption: string;
  /** What the pictures highlight at this stop. */
  focus: Focus;
  /** True if the stop is a chapter. */
  is_milestone: boolean;
  chapter: Chapter | null;
}

/** The condition at which stepping stops. */
export type StopCondition =
  | "decision"
  | "violation"
  | {
      message: {
        /** The identifier of the message kind, such as `prepare`. */
        kind: string;
      };
    }
  | {
      field: {
        process: number;
        /** The field's label, in the current language. */
        field: string;
        /** The value to wait for; null for any change. */
        value: string | null;
      };
    };

/** The origin of a [`Stop`]. */
export type StopKind = "caption" | "note" | "event" | "cause";

/** A key that is or was stored in a small overlay. */
export interface StoredKey {
  key: number;
  name: string | null;
  /** The live processes that store it. */
  holders: Array<number>;
  /** The handover in progress, as (from, to). */
  transfer: [number, number] | null;
  /** The live member that should store it. */
  owner: number | null;
}

/**
 * The presentation of a run. Each part is the author's, or else derived from the run's
 * interventions and their outcome.
 */
export interface Story {
  /** The faults and their result: `Raft: leader p3 crashes, and p2 takes over`. */
  title: string;
  /** The details that the title leaves out. */
  about: string | null;
  /** The injected bugs that neither the title nor the rule that is off names. */
  bugs: Array<InjectedBug>;
  /** The derived stops, in order, even if the author has written captions. */
  stops: Array<Stop>;
  /** The author's captions, or else those of `stops`. */
  captions: Array<StepNote>;
  view: ViewKind;
  second_view: ViewKind | null;
  /** The name of the failed property, if a figure names no other. */
  failed_property: string | null;
  /** The step whose picture stands for the whole run. */
  poster: number;
  /** The last step. */
  end: number;
  /**
   * The outcome, if the run shows it by its last step without further requests. If nothing was
   * done to the run, what it has come to by then.
   */
  outcome: Outcome | null;
  /** What happens if the run goes on, if the story stops before its outcome. */
  forecast: Outcome | null;
}

/** The reason why a run of a program is stuck, although it breaks nothing that the program promises. */
export interface StuckCause {
  /** The run's faults and the property that it misses, or its deadlock, as sentences. */
  text: string;
  /** The line at which a task waits for a lock forever; null if a fault is the cause. */
  deadlock_line: number | null;
}

/**
 * A declaration that rules out a counterexample to a user's program. A short search with it and
 * the other suggestions has found no other.
 */
export interface SuggestedAssumption {
  /** A sentence that names the fault and introduces the line. */
  told: string;
  /** The line to add to the program. It replaces a declaration of the same name. */
  line: string;
}

/** A line of a progress summary. */
export interface SummaryLineView {
  /** The process that the line is about. */
  who: number | null;
  text: string;
  /** The proposed value in the line, which determines its colour and shape. */
  mark: number | null;
}

/** A section of a progress summary. */
export interface SummarySectionView {
  title: string;
  /** If the title is a question: its short answer, which the lines explain. */
  answer: string | null;
  lines: Array<SummaryLineView>;
}

/** A short text summary of the protocol's progress across all processes. */
export interface SummaryView {
  title: string;
  /** The sections of the summary. */
  parts: Array<SummarySectionView>;
}

/** The relation of a searched system to the open run. */
export type SystemKind = "own" | "smallest" | "scenario";

/** A change of an entry among the neighbours that a node knows. */
export interface TableChange {
  node: number;
  /** The change in a few words, such as `N48's successor is now N56`. */
  text: string;
}

/** A row of a node's routing table. */
export interface TableRowView {
  /** The row heading. */
  title: string;
  entries: Array<EntryView>;
}

/** A routing table. */
export interface TableView {
  /**
   * The table's identifier: `leaf-set`, `routing-table`, `neighbourhood`, `fingers`, `buckets`,
   * ...
   */
  name: string;
  /** The display name. */
  title: string;
  /** The table's purpose, in a sentence. */
  about: string;
  /** The column headings. */
  columns: Array<ColumnView>;
  rows: Array<TableRowView>;
}

/** The result of grading the open session against a task. */
export interface TaskAttempt {
  /** True if the goal is reached and no restriction is violated. */
  solved: boolean;
  /** A description of the violated restriction; null if there is none. */
  refused: string | null;
  /** The number of user actions since the task began. */
  acts: number;
  /** The user's actions since the task began, by kind: (display name, count). */
  means: Array<[string, number]>;
  /** For a program that solves its task: the bounds of the search that found no counterexample. */
  bounds: SearchBounds | null;
  /** For a program that is refused because of a run: that run. */
  failure: ShownFinding | null;
}

/** The conditions that a task checks, each with its current state. */
export interface TaskChecklist {
  /** The clauses of the task's condition. */
  goals: Array<ChecklistItem>;
  /** The restrictions on how the goals are reached. For a programming task, the search is the last. */
  rules: Array<ChecklistItem>;
  /**
   * True if the task is solved. Always false for a programming task, which only the model
   * checker can grade.
   */
  solved: boolean;
  /**
   * An explanation of the first violated restriction; null if there is none, and for a
   * programming task.
   */
  refused: string | null;
}

/** A draft of a task that the open run solves, offered to its author. */
export interface TaskSuggestions {
  /** The scenario URL at which the task begins. */
  start: string;
  /**
   * The number of steps before the task begins; for an overlay network, the number of user
   * actions.
   */
  from: number;
  /** The possible starting points: (value of `from`, description). */
  begins: Array<[number, string]>;
  /** The number of user actions in the author's solution. */
  acts: number;
  /** The number of crashes in the author's solution. */
  crashes: number;
  /** True if the author's solution changes only the timing of events. */
  only_timing: boolean;
  /** The conditions that hold now and could serve as goals. */
  aims: Array<GoalCandidate>;
}

/** What is known about a text after one stage of its check. Lines are counted from 1. */
export interface TextCheck {
  /** The block that stands for a pasted document, link or log. Lines are then counted in it. */
  converted: string | null;
  /** The lines that would turn a bare program into an equivalent block; otherwise empty. */
  header: string;
  /** The link of the run before any search. */
  start: string | null;
  /** The source of the program that the link runs. */
  program: string | null;
  result: CheckResult;
  /** The answer, such as `Counterexample in 6 steps.` */
  headline: string;
  /** The qualifications of the answer. */
  detail: string;
  /** The line that the answer names. */
  line: number | null;
  errors: Array<DiagnosticView>;
  warnings: Array<DiagnosticView>;
  figure: CheckedFigure | null;
  /** True if `checkFurther` has a stage to run: the search, the experiment, or the search of a fix. */
  has_more: boolean;
  /** True if a fix is still to be searched. */
  judges_fixes: boolean;
  /** True if the search has found no failure, and a longer one would try nothing new. */
  is_exhausted: boolean;
}

/**
 * A quantity plotted over virtual time, with the bound that the protocol guarantees for it. All
 * numbers are in microseconds.
 */
export interface TimeSeriesView {
  /** The display name of the quantity. */
  title: string;
  /** (virtual time, value) pairs in order. Each value is the maximum since the previous point. */
  points: Array<[number, number]>;
  bound: number;
  /** The virtual time from which the bound is guaranteed. */
  since: number;
  /** An explanation of the bound. */
  promised: string;
  /** The measurements of the processes, whose greatest difference is the quantity. */
  series: Array<Series>;
}

/** A timer that fires, or that a crash cancels. */
export interface TimerMark {
  step: number;
  name: string;
  is_cancelled: boolean;
  /** True if it fires and changes a variable, which need not be one that a band shows. */
  changes_variable: boolean;
}

/** A timer that is set and has not fired yet. */
export interface TimerView {
  /** The timer ID: `2-4`. */
  id: string;
  /** A description of the timer's purpose. */
  title: string;
  /** The virtual time at which the timer was set, in microseconds. */
  set: number;
  /** The virtual time at which the timer fires, in microseconds. */
  due: number;
  /** True if the timer is drawn from its start, and not only in its second half. */
  is_prominent: boolean;
}

/** The timing of one failing run of a program. Other runs may fail with shorter delays. */
export type TimingCause =
  | { slow_messages: { count: number; millis: number } }
  | {
      faults: { crashes: number; losses: number; duplicates: number; count: number; millis: number };
    }
  | "timers_out_of_order";

/** An author's colour without its lightness, so that texts stay legible on it in both themes. */
export type Tint = "grey" | { hue: number };

/** The difference between a token and the previous segment. */
export type TokenChange = "added" | "removed";

export type TokenForm = "value" | "name" | "cell" | "crown" | "clock";

/** The arrow of the `nth` message of a sender, counted from 1. */
export interface TraceArrow { from: number; nth: number; style: ArrowStyle }

/** The size of a trace. */
export interface TraceCounts {
  participants: number;
  messages: number;
  /** The number of events at participants. The loss of a message is a step, but no event. */
  events: number;
}

export interface TraceNote { step: number; form: NoteForm }

/** The structure of a trace's text. */
export interface TraceOutline {
  /** The line of each step from step 1 on. */
  lines: Array<number>;
  sections: Array<TraceSection>;
  /** The number of messages of each of the run's kinds. */
  kind_counts: Array<number>;
  /** The titles of the imported file's diagrams or executions, if it has several. */
  parts: Array<string>;
  /** The index of the part that is open, unless it has been edited. */
  part: number | null;
  /** True if the trace was made from a log. */
  is_log: boolean;
  /** The messages whose arrows are not plain, by sender and then in the order of sending. */
  arrows: Array<TraceArrow>;
  /** The events that are written as a note or as an arrow to oneself, in the order of their steps. */
  notes: Array<TraceNote>;
  groups: Array<ParticipantGroup>;
  /** The type of each participant, such as `actor` or `database`; empty for an ordinary one. */
  participant_types: Array<string>;
}

/** A text or a mark between two steps, which is no event. */
export interface TraceSection {
  /** The preceding step. */
  after: number;
  kind: SectionKind;
  text: string;
}

/** The number and total size of the messages of one kind. */
export interface TrafficView {
  /** The display name of the message kind. */
  kind: string;
  messages: number;
  bytes: number;
}

/** A message that carries a membership event. */
export interface TrailMessage { from: number; to: number; stage: TrailStage; transit: Transit }

/** A level of the hierarchy that spreads membership events. */
export type TrailStage = "report" | "toSlice" | "toUnit" | "keepAlive";

/** The fate of a message. */
export type Transit = "inFlight" | "delivered" | "lost";

export interface UnreachedAssertion { line: number; title: string }

/** An action that the user has taken. */
export interface UserAction {
  step: number;
  kind: ActionKind;
  /** The action as in a link: `crash.3`. */
  act: string;
  /** The target in a word: `p3`. */
  target: string;
  /** A sentence: `p3 crashes.` */
  text: string;
  /** True if this action is the latest, and `earlier` has replayed the run for it. */
  is_replayed: boolean;
}

/** The decisions that are reachable from a configuration, within the bounds of the search. */
export type Valency = "unknown" | "bivalent" | { univalent: number } | "blocked" | "unsearched";

/** The bands, arrow labels and timers of a program's run. Each list is in the order of steps. */
export interface ValueBands {
  /** The last step that the lists cover. */
  last: number;
  segments: Array<BandSegment>;
  messages: Array<MessageTokens>;
  timers: Array<TimerMark>;
  failure: BandFailure | null;
}

/** The verdict on a property at some step of a run. */
export type VerdictStatus = "holds" | "pending" | "violated" | "impossible" | "unknown";

/** A view of a run: a tab of the page, or the picture of a figure. */
export type ViewKind =
  | "network"
  | "diagram"
  | "curve"
  | "program"
  | "log"
  | "processes"
  | "history"
  | "inspector"
  | "events"
  | "pending"
  | "matrix"
  | "reference"
  | "game"
  | "route"
  | "grid"
  | "phases"
  | "quorums";

/** A violation of a safety property, with its cause. */
export interface ViolationView {
  step: number;
  /** The display name of the property. */
  property: string;
  /** What has happened, as a clause: `two values are chosen`. */
  title: string;
  /** The cause in a few words, if one is recognized: `p4 voted twice in term 1`. */
  cause: string | null;
  /** An explanation of how the property came to be violated. */
  explanation: string;
  /** The sentence about the violation, in the two parts that an outcome has. */
  headline: string;
  reason: string;
  /** The values and source lines behind the violation, if the protocol is a user's program. */
  data_flow: DataFlow | null;
}

/** An alternative to a run or history. */
export interface WhatIf {
  question: string;
  /** The number of steps that it shares with the original. */
  fork: number;
  /** The link fields that differ, as (key, value). */
  changes: Array<[string, string]>;
}

/** A command about alternatives. `end` is the last step of the original. */
export type WhatIfCommand =
  | { list: { end: number } }
  | { invite: { end: number } }
  | { rewind: { step: number } }
  | { record: { original: string } };
