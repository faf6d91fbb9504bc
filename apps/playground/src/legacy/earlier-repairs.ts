import type { RaftCore, RaftState } from '@quorate/raft/internals';

/** As in 0.8, a leader promotes no learner that lags, and keeps the first target of a transfer. */
export function withEarlierRepairs(core: RaftCore): RaftCore {
  const state = core['state'] as RaftState;
  const step = core.step.bind(core);
  let isStepping = false;
  core.step = (...input) => {
    const { leadership } = state;
    if (leadership !== null) {
      readThrough(leadership, 'transfer', (transfer) => transfer && { ...transfer, isNamed: true });
      for (const progress of leadership.progress.values()) {
        // Between steps, the status needs the true value.
        readThrough(progress, 'caughtUpAt', (time) => (isStepping ? -Infinity : time));
      }
    }
    isStepping = true;
    const effects = step(...input);
    isStepping = false;
    return effects;
  };
  return core;
}

/** Changes what a field's readers get. A second call for the same field has no effect. */
function readThrough<T, K extends keyof T>(owner: T, key: K, read: (value: T[K]) => T[K]): void {
  if (Object.getOwnPropertyDescriptor(owner, key)?.writable !== true) return;
  let value = owner[key];
  Object.defineProperty(owner, key, {
    get: () => read(value),
    set: (next: T[K]) => {
      value = next;
    },
  });
}
