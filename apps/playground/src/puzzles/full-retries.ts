import type { RaftCore, RaftState } from '@quorate/raft/internals';

/**
 * Makes a leader retry a lost probe with its entries, as in the paper. The library first retries without them, which takes
 * two more messages, so the moves in a released link to a puzzle would lead elsewhere.
 */
export function withFullRetries(core: RaftCore): RaftCore {
  const state = core['state'] as RaftState;
  const step = core.step.bind(core);
  core.step = (...input) => {
    for (const progress of state.leadership?.progress.values() ?? []) {
      if (Object.hasOwn(progress, 'heartbeatAnswered')) continue;
      const answered = progress.heartbeatAnswered.bind(progress);
      progress.heartbeatAnswered = (now) => {
        progress['probing'] = false;
        answered(now, 0);
      };
    }
    return step(...input);
  };
  return core;
}
