import type { Log } from './log.js';
import type { KvStateMachine } from '@quorate/kv';
import type { Marks } from '@quorate/raft';

const INTERVAL_MS = 2000;

/** Logs how far a slow start is, until the node has applied the entries of its volume. */
export function logProgress(
  opening: Promise<{ readonly marks: Pick<Marks, 'commit' | 'applied'> }>,
  machine: Pick<KvStateMachine, 'loadedKeys'>,
  log: Pick<Log, 'info'>,
  ended: AbortSignal,
): void {
  let progress = (): string | null =>
    machine.loadedKeys === null
      ? 'reading the log and checking the snapshot'
      : `${machine.loadedKeys} keys of the snapshot are loaded`;
  const timer = setInterval(() => {
    const text = ended.aborted ? null : progress();
    if (text === null) clearInterval(timer);
    else log.info(`loading the volume: ${text}`);
  }, INTERVAL_MS).unref();
  opening.then(
    (node) => {
      const { commit } = node.marks;
      progress = () => {
        const left = commit - node.marks.applied;
        return left > 0 ? `${left} entries of the log are left to apply` : null;
      };
    },
    () => clearInterval(timer),
  );
}
