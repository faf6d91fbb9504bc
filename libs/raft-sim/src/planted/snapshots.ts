import {
  beforeStep,
  changeMessages,
  type Planted,
  withCore,
  withDriver,
  withNode,
  withOptions,
  withStep,
} from './planted.js';
import { snapshotsOnFailingDisks, startsFromSnapshots } from './conditions.js';

/** Faults in snapshots, compaction and the start of a node (paper §7). */
export const snapshotFaults: readonly Planted[] = [
  {
    name: 'installs-older-snapshots',
    what: 'installs a delayed snapshot over newer entries',
    // etcd#1763
    product: beforeStep((raft, input) => {
      if (input.type !== 'message' || input.message.type !== 'snapshot-request') return;
      const { snapshot, term } = input.message;
      const isOld = snapshot.index < raft.commitIndex && raft.snapshot?.id === snapshot.id;
      if (isOld && term === raft.term && raft.leadership === null) raft.beginAnew(snapshot);
    }),
    breaks: ['commitRises', 'durableFirst', 'appliedInOrder', 'majorityCommit', 'liveness'],
  },
  {
    name: 'installs-before-the-sync',
    what: 'reports a snapshot as installed before the new log is durable',
    product: withStep(
      (step) => (input) =>
        changeMessages(step(input), (sent) =>
          sent.message.type === 'snapshot-response' ? { ...sent, after: 0 } : sent,
        ),
    ),
    breaks: ['durableFirst'],
  },
  {
    name: 'commits-all-that-it-finds',
    what: 'treats its whole log as committed when it starts',
    product: withOptions((options) => ({
      ...options,
      commitIndex: options.base.index + options.entries.length,
    })),
    breaks: ['stateMachineSafety', 'majorityCommit', 'ownTermCommit', 'leaderCompleteness'],
  },
  {
    name: 'forgets-the-configuration',
    what: 'snapshots contain an older configuration than that of their index',
    // redisraft 51c1b78
    product: withCore(({ log }, core) => {
      const metaAt = core.snapshotMeta.bind(core);
      core.snapshotMeta = (index) => ({
        ...metaAt(index),
        configuration: log.configurationAt(log.base.index),
      });
    }),
    breaks: ['stateMachineSafety'],
  },
  {
    name: 'saves-before-the-log',
    what: 'saves a snapshot before the log is durable up to its index, so a node cannot detect at its start that its log is too old',
    product: withNode(({ driver: { writer }, clock }) => {
      const { log } = writer;
      writer.whenDurable = () => Promise.resolve(true);
      // Simulates a slower disk for the log. Otherwise the log is nearly always durable first.
      const write = log.write.bind(log);
      log.write = (...args) =>
        new Promise((resolve) => clock.setTimer(100, () => resolve(write(...args))));
    }),
    breaks: ['recovery'],
    weather: snapshotsOnFailingDisks,
  },
  {
    name: 'takes-the-state-later-than-its-index',
    what: 'a snapshot contains commands that were applied while it was written',
    product: withNode(({ snapshotOptions: { machine } }) => {
      const image = machine.snapshot.bind(machine);
      // Reads the state when the second chunk is needed, not when the snapshot begins.
      machine.snapshot = function* () {
        yield* [...image()].slice(0, 1);
        yield* [...image()].slice(1);
      };
    }),
    breaks: ['appliedInOrder'],
  },
  {
    name: 'applies-during-a-live-snapshot',
    what: 'applies commands between the chunks of a state machine that does not copy its state',
    product: withDriver(({ applier }) => {
      applier.freeze = () => undefined;
    }),
    breaks: ['linearizable', 'acknowledged'],
    weather: { ...startsFromSnapshots, hasLiveSnapshots: true },
  },
  {
    name: 'counts-wrong-after-a-restore',
    what: 'the applied index is one too high after a snapshot is restored',
    product: withDriver(({ applier }) => {
      const resumeAt = applier.resumeAt.bind(applier);
      applier.resumeAt = (index) => resumeAt(index + 1);
    }),
    breaks: ['linearizable', 'acknowledged', 'readsFromIndex'],
    weather: startsFromSnapshots,
  },
];
