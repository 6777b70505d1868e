import type { Answer, Command, RunView, VerdictStatus } from "./embed.d.ts";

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
