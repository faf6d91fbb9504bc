import type { RaftNodeOptions } from '@quorate/raft';
import type { Variables } from '../parse/read-variables.js';
import type { SettingName, Values } from '../parse/variables.js';

/** The library's options that variables can set. */
export type NodeTuning = Pick<
  RaftNodeOptions<unknown>,
  'timing' | 'elections' | 'limits' | 'leaseReads' | 'holdFeatures' | 'skipCommands' | 'autopilot'
>;

/**
 * Has only the options whose variables are set, so that it replaces no other option of a program.
 */
export function tuningOf({ texts, values }: Variables): NodeTuning {
  const given = <Name extends SettingName>(name: Name): Values[Name] | undefined =>
    name in texts ? values[name] : undefined;
  const tuning = defined({
    timing: defined({
      heartbeatMs: given('RAFT_HEARTBEAT_MS'),
      electionMs: given('RAFT_ELECTION_MS'),
    }),
    elections: defined({ priority: given('RAFT_PRIORITY') }),
    limits: defined({
      snapshotEntries: values.RAFT_SNAPSHOT_ENTRIES,
      snapshotPercent: values.RAFT_SNAPSHOT_ENTRIES === undefined ? undefined : 0,
      trailingEntries: given('RAFT_TRAILING_ENTRIES'),
    }),
    leaseReads: given('RAFT_LEASE_READS'),
    holdFeatures: given('RAFT_HOLD_FEATURES'),
    skipCommands: given('RAFT_SKIP_COMMANDS'),
    autopilot: autopilotOf(values),
  });
  return tuning ?? {};
}

function autopilotOf(values: Values): NodeTuning['autopilot'] {
  if (values.RAFT_AUTOPILOT === 'off') return undefined;
  return {
    removeDeadAfterMs: values.RAFT_AUTOPILOT_DEAD_AFTER_MS,
    dryRun: values.RAFT_AUTOPILOT === 'dry-run',
    ...defined({ minVoters: values.RAFT_AUTOPILOT_MIN_VOTERS }),
  };
}

type Defined<Fields> = { [Name in keyof Fields]?: Exclude<Fields[Name], undefined> };

/** The fields that have a value; undefined if none has. */
function defined<Fields extends object>(fields: Fields): Defined<Fields> | undefined {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined);
  return entries.length === 0 ? undefined : (Object.fromEntries(entries) as Defined<Fields>);
}
