import type { StateMachine } from '@quorate/raft';
import type { Ledger, Observation } from './ledger.js';

/** A ledger as the state machine of a node. Calls `changed` after each command and each restored snapshot. */
export function watchedLedger(
  ledger: Ledger,
  changed: () => void,
): Required<Omit<StateMachine<Observation>, 'hasImmutableResults'>> {
  return {
    raftExtensions: ledger.hooks,
    apply: (command) => {
      const observation = ledger.apply(command);
      changed();
      return observation;
    },
    snapshot: () => ledger.snapshot(),
    restore: () => {
      const state = ledger.restore();
      return {
        write: (chunk) => state.write(chunk),
        finish: () => {
          state.finish();
          changed();
        },
      };
    },
  };
}
