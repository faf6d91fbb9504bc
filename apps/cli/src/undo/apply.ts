import type { Client } from '@quorate/client';
import { hasCode, isRefusal } from '@quorate/client/internals';
import { groupsOf } from '@quorate/transfer';
import { isRestored, sizeOf, type Step } from './plan.js';

type Store = Pick<Client, 'getEntry' | 'remove' | 'set'>;

export interface Applied {
  readonly done: Step[];
  /** Their keys have changed since the plan was made. */
  readonly overtaken: Step[];
  /**
   * They have failed, or were not tried. After an error with the outcome `unknown`, some may be
   * applied.
   */
  readonly unfinished: Step[];
  /** The latest error. */
  cause?: unknown;
}

/**
 * Runs the steps with their conditions, the removals first. Never rejects. It continues after an
 * error, unless the signal has aborted or the cluster has decided no step of a whole group.
 */
export async function applyUndo(
  db: Store,
  steps: readonly Step[],
  signal: AbortSignal,
  onProgress: (done: number) => void,
): Promise<Applied> {
  const applied: Applied = { done: [], overtaken: [], unfinished: [] };
  const phases = [steps.filter(({ former }) => !former), steps.filter(({ former }) => former)];
  const groups = phases.flatMap((phase) => [...groupsOf(phase, ({ former }) => sizeOf(former))]);
  let isServed = true;
  for (const group of groups.filter(({ length }) => length > 0)) {
    if (!isServed) {
      applied.unfinished.push(...group);
      continue;
    }
    onProgress(applied.done.length);
    const run = async (step: Step) => {
      try {
        applied[await applyStep(db, step, signal)].push(step);
        return true;
      } catch (cause) {
        applied.unfinished.push(step);
        applied.cause = cause;
        return isRefusal(cause);
      }
    };
    isServed = (await Promise.all(group.map(run))).includes(true);
  }
  return applied;
}

async function applyStep(db: Store, { key, former, ifIndex }: Step, signal: AbortSignal) {
  try {
    const options = { ifIndex, signal };
    await (former === null ? db.remove(key, options) : db.set(key, former.bytes(), options));
    return 'done';
  } catch (error) {
    if (!hasCode(error, 'condition-failed')) throw error;
    return isRestored(await db.getEntry(key, { signal }), former) ? 'done' : 'overtaken';
  }
}
