import type { Script, ScriptStep } from '../scripts/scripted-simulation.js';

/** What a picture can show besides nodes and messages. `votes` are a candidate's tally and a follower's choice. */
export type Detail = 'roles' | 'terms' | 'timers' | 'votes' | 'values' | 'logs';

/** A script with its explanations. In `seen` and `remember`, `*term*` marks a new word. */
export interface Lesson extends Script {
  /** Its address is `?lesson=ID`. */
  readonly id: string;
  readonly title: string;
  /** Only what the lesson needs. */
  readonly shows: readonly Detail[];
  readonly steps: readonly [start: Stop, ...Step[]];
  /** Shown at the last stop. */
  readonly remember: string;
  /** Sections of the extended Raft paper and of Ongaro's thesis that say the same. */
  readonly source: { readonly paper?: string; readonly thesis?: string };
  /** Another run that completes this one. Its title is on the button at the last stop. */
  readonly sequel?: Lesson;
  /** A run of Break Raft has one step, which plays as soon as its button is clicked. */
  readonly isBreakRaft?: boolean;
}

export interface Stop extends ScriptStep {
  /** What the visitor sees at the stop. `goal` must check it. */
  readonly seen: string;
  readonly pointers: readonly Pointer[];
  readonly clients?: readonly Client[];
  /** Replaces that of the lesson, in this step. */
  readonly shows?: readonly Detail[];
}

/** The visitor begins a step with a button, or with a prediction of its result. */
export type Step = Stop & ({ readonly button: string } | Question);

export interface Question {
  readonly question: string;
  readonly answers: readonly string[];
  readonly right: string;
}

export type Tone = 'good' | 'bad' | undefined;

type Target =
  | { readonly kind: 'node' | 'timer'; readonly node: string }
  | { readonly kind: 'entry'; readonly node: string; readonly index: number }
  /** The newest message on this link. `type` is for example `vote-response`. */
  | {
      readonly kind: 'message';
      readonly from: string;
      readonly to: string;
      readonly type?: string;
    };

/** Highlights a part of the ring or the logs. A label has at most about 35 characters. */
export type Pointer = Target & { readonly label?: string | undefined; readonly tone?: Tone };

/** A client on the ring. While its step plays, it is drawn without `result` and `tone`. */
export interface Client {
  /** Tells several clients apart. */
  readonly name?: string;
  /** The node that it asks, if any. */
  readonly node?: string;
  readonly request: string;
  readonly result: string;
  readonly tone?: Tone;
  /** The name of the script's call. A test checks that it has succeeded exactly if the tone is `good`. */
  readonly call?: string;
}

export const yes = 'Yes';

export const no = 'No';

export const results = {
  waiting: { result: 'waiting' },
  done: { result: 'done', tone: 'good' },
  unanswered: { result: 'no response', tone: 'bad' },
} as const;

/** The client of the move `write`. */
export function writer(node: string, value: string, result: keyof typeof results): Client {
  const request = `write “${value}”`;
  return { node, request, call: value, ...results[result] };
}

/** @param value null if the client has got no answer */
export function reader(node: string, value: string | null, call = 'read'): Client {
  const client = { node, request: 'read', call };
  if (value === null) return { ...client, ...results.unanswered };
  return { ...client, result: `“${value}”`, tone: 'good' };
}

export function atNode(node: string, label?: string, tone?: Tone): Pointer {
  return { kind: 'node', node, label, tone };
}

export function atTimer(node: string, label?: string): Pointer {
  return { kind: 'timer', node, label };
}

export function atMessage(from: string, to: string, label?: string, tone?: Tone): Pointer {
  return { kind: 'message', from, to, label, tone };
}

/** The same index in several logs. The last one gets the label. */
export function atEntry(nodes: string[], index: number, label?: string, tone?: Tone): Pointer[] {
  return nodes.map((node, row) => ({
    kind: 'entry',
    node,
    index,
    tone,
    ...(row === nodes.length - 1 && { label }),
  }));
}
