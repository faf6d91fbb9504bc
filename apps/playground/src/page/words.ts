import type { Job } from '@quorate/raft-sim/job';

/** `3.142 s` */
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(3)} s`;

/** The texts that the playground adds to the dashboard. */
export const barWords = {
  close: 'Close',
  repeat: 'Repeat its actions',
  welcome: {
    title: 'See Raft decide',
    text: 'Real nodes run in this tab. Stop time, then click a message to read or drop it, or a timer to let it run out.',
    start: 'Start lesson 1',
    skip: 'Not now',
  },
  problems: {
    damaged: 'This link is incomplete or damaged. A new cluster was started instead.',
    'other-version':
      'This link is from another version of the playground. Its actions can be repeated, but the run may differ.',
    'long-link': 'This run has so much data that a web server may refuse its link.',
    unknownFault: (name: string) =>
      `This link names the fault “${name}”, which this version does not know. A new cluster was started instead.`,
    failed: (reason = 'its code could not be loaded') =>
      `The simulation has stopped: ${reason}. Open the playground again.`,
  },
  safety: 'Safety rules of Raft',
  /** Figure 3 of the paper. */
  rules: {
    'Election Safety': 'At most one leader is elected in a term.',
    'Leader Append-Only': 'A leader only appends to its log. It never changes or deletes entries.',
    'Log Matching': 'Logs with an entry of the same index and term are equal up to that entry.',
    'Leader Completeness': 'A committed entry is in the log of every later leader.',
    'State Machine Safety': 'No two nodes apply different entries at the same index.',
  },
  holds: 'Holds.',
  /** @param detail what the simulator reports, in English */
  broken: (ms: number, detail: string) => `Broken at ${seconds(ms)}: ${detail}.`,
  alarm: (rule: string) => `${rule} is violated`,
  breakRaft: 'Break Raft',
  breakHint: 'Each button takes one rule out of the nodes, and plays a run that needs it.',
  tryAlone: 'Or cause the damage yourself',
  violates: (rule: string) => `Violates ${rule}`,
  replayRepaired: 'Replay with the rule in place',
  breakAnother: 'Break another rule',
  faulty: (fault: string) => `All nodes have the fault “${fault}”. Time stops when a rule breaks.`,
  simulator: (job: Job) =>
    job.type === 'seed'
      ? `Simulator: seed ${job.run.seed}`
      : `Simulator: seed ${job.seed}, planted bug ${job.name}`,
  watchOnly:
    'This is a run of the simulator. You can watch it, but not change it. To continue, choose Run or Step.',
};
