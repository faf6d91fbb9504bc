import type { SafetyRule } from '@quorate/raft-sim/parts';
import type { Setup } from '../cluster/run.js';
import { type Lesson, type Stop } from '../lessons/lesson.js';
import type { FaultName } from '../protocol.js';
import { all } from '../scripts/conditions.js';
import { until } from '../scripts/moves.js';
import type { Condition, Move } from '../scripts/scripted-simulation.js';

/** Faster than a lesson, because the whole run plays without a stop. */
const slowestSpeed = 1 / 20;

type LastStop = Omit<Stop, 'moves'>;

/** One run that ends in damage with a planted fault, and without damage in correct Raft. */
export interface BrokenRule {
  readonly fault: FaultName;
  readonly title: string;
  /** The rule that the fault takes out. */
  readonly rule: string;
  /** Its section in the paper. */
  readonly section: string;
  readonly violates: SafetyRule;
  readonly setup: Setup;
  readonly start: Stop;
  readonly moves: Stop['moves'];
  readonly damage: LastStop;
  readonly noDamage: LastStop;
}

function withoutLongWaits(moves: Stop['moves']): Move[] {
  return moves
    .flat()
    .map((move) =>
      'until' in move ? { ...move, speed: Math.max(move.speed, slowestSpeed) } : move,
    );
}

/** The run with the fault. Its sequel has the same seed and the same moves, on correct nodes. */
export function lessonOf(broken: BrokenRule): Lesson {
  const { fault, title, rule, setup, start, moves, violates } = broken;
  const endingIn = (ending: LastStop, check: Condition) => ({
    isBreakRaft: true,
    shows: ['roles', 'terms', 'votes', 'values', 'logs'] as const,
    source: { paper: broken.section },
    steps: [
      start,
      {
        ...ending,
        moves: withoutLongWaits([...moves, until(ending.goal)]),
        goal: all(ending.goal, check),
        button: 'Play',
      },
    ] as const,
  });
  return {
    id: fault,
    title,
    setup: { ...setup, fault },
    remember: `*${violates}* is violated. The missing rule: ${rule}`,
    ...endingIn(broken.damage, ({ safety }) => safety.violationOf(violates) !== null),
    sequel: {
      id: `${fault}-repaired`,
      title: 'The same run with the rule in place',
      setup,
      remember: rule,
      ...endingIn(broken.noDamage, ({ violations }) => violations.length === 0),
    },
  };
}
