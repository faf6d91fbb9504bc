import type { LessonStart } from '../../api/backend.js';
import type { Page } from '../../state/route.js';
import type { Scene } from './scene.js';

/**
 * The leader at the beginning of a lesson, the followers in the order of their names, and two learners.
 */
export type Part = 'leader' | 'a' | 'b' | 'c' | 'd' | 'new' | 'other';

/**
 * A lesson: everything that its panel shows, and what a test does to follow it.
 *
 * In all texts, `{leader}`, `{a}`, `{b}`, … become the names of the nodes. `**Kill**` is a label on the page, which must be
 * in `labels.ts`. `*term*` is a new word, and `[Stage](stage)` a link to a page. `i18n/de-lessons.ts` has the German texts.
 */
export interface Lesson {
  /** Part of the stored state of a visitor: do not change it. */
  readonly id: string;
  readonly title: string;
  readonly start: Start;
  /** What to know before the first step. */
  readonly intro: readonly string[];
  readonly steps: readonly Step[];
  /** What to remember. */
  readonly notice: readonly string[];
}

export interface Start extends LessonStart {
  /** The page that the lesson is about. */
  readonly page: Page;
}

export interface Step {
  /** Asked before the visitor acts. */
  readonly question?: Question;
  /** What the visitor does. */
  readonly task: string;
  /** Exactly what the task says. The tests do this, and expect the goal to be reached. */
  readonly acts: readonly Act[];
  /**
   * Whether a button in the lesson does all acts. For acts that must follow each other faster than a visitor can click: a
   * leader that gets no answers gives up after one second.
   */
  readonly isAtOnce?: boolean;
  /** Whether the visitor has done it, and the cluster has reacted. */
  readonly goal: (scene: Scene) => boolean;
  /** Shown when the goal is reached. */
  readonly seen: string;
}

export interface Question {
  readonly text: string;
  /** The first one is right. The panel shows them in another order. */
  readonly answers: readonly string[];
  /** Why the first one is right. */
  readonly because: string;
}

export type Act =
  | { readonly do: 'kill' | 'start' | 'pause' | 'resume'; readonly node: Part }
  /** Sets the key “lessons/colour” at a node. */
  | { readonly do: 'write'; readonly at: Part; readonly value: string }
  /** Cuts all links between these nodes and the others. */
  | { readonly do: 'separate'; readonly nodes: readonly Part[] }
  /** Cuts the link in one direction: `to` hears nothing from `from`. */
  | { readonly do: 'silence'; readonly from: Part; readonly to: Part }
  | { readonly do: 'heal' }
  /** Changes the voters in one step: removes these, and promotes all learners. */
  | { readonly do: 'replace'; readonly nodes: readonly Part[] };
