import type { Pointer, Target } from '@quorate/dashboard/embedding';
import type { Script, ScriptStep } from '../scripts/script.js';

/** A text in each language. In `seen` and `remember`, `*term*` marks a new word. */
export interface Text {
  readonly en: string;
  readonly de: string;
}

export type Language = keyof Text;

/** A script with its explanations. */
export interface Lesson extends Script {
  /** Its address is `?lesson=ID`. */
  readonly id: string;
  readonly title: Text;
  readonly steps: readonly [start: Stop, ...Step[]];
  /** Shown at the last stop. */
  readonly remember: Text;
  /** Sections of the extended Raft paper and of Ongaro's thesis that say the same. */
  readonly source: { readonly paper?: string; readonly thesis?: string };
  /** Another run that completes this one. Its title is on the button at the last stop. */
  readonly sequel?: Lesson;
  /** A run of Break Raft has one step, which plays as soon as its button is clicked. */
  readonly isBreakRaft?: boolean;
}

export interface Stop extends ScriptStep {
  /** What the visitor sees at the stop. `goal` must check it. */
  readonly seen: Text;
  readonly pointers: readonly LessonPointer[];
  /** The ring shows only nodes, so the panel draws the clients. */
  readonly clients?: readonly Client[];
}

/** The visitor begins a step with a button, or with a prediction of its result. */
export type Step = Stop & ({ readonly button: Text } | Question);

export interface Question {
  readonly question: Text;
  readonly answers: readonly Answer[];
}

export type Answer = Text & { readonly isRight?: true };

type Tone = Pointer['tone'];

export type LessonPointer = Target & { readonly label?: Text | undefined; readonly tone?: Tone };

export interface Client {
  /** Tells several clients apart. */
  readonly name?: string;
  readonly state: Text;
  readonly tone?: Tone;
}

export const t = (en: string, de: string): Text => ({ en, de });

export const right = (answer: Text): Answer => ({ ...answer, isRight: true });

export const yes = t('Yes', 'Ja');

export const no = t('No', 'Nein');

export function atNode(node: string, label?: Text, tone?: Tone): LessonPointer {
  return { kind: 'node', node, label, tone };
}

export function atTimer(node: string, label?: Text): LessonPointer {
  return { kind: 'timer', node, label };
}

export function atMessage(from: string, to: string, label?: Text, tone?: Tone): LessonPointer {
  return { kind: 'message', from, to, label, tone };
}

/** The same index in several logs. The last one gets the label. */
export function atEntry(
  nodes: string[],
  index: number,
  label?: Text,
  tone?: Tone,
): LessonPointer[] {
  return nodes.map((node, row) => ({
    kind: 'entry',
    node,
    index,
    tone,
    ...(row === nodes.length - 1 && { label }),
  }));
}
