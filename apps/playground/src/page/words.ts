import type { Job } from '@quorate/raft-sim/job';

/** `3.142 s` */
const seconds = (ms: number): string => `${(ms / 1_000).toFixed(3)} s`;

/** The texts that the playground adds to the dashboard. */
export const barWords = {
  bar: 'Playground',
  run: 'Run',
  pause: 'Stop time',
  step: 'Step',
  stepHint: 'Runs until the next message, change of role or change of a log',
  speed: 'Speed',
  elapsed: 'Time since the start',
  seconds,
  continueFrom: (ms: number) => `Continue from ${seconds(ms)}`,
  present: 'Back to the present',
  lessons: 'Lessons',
  more: 'Link and new cluster',
  copy: 'Copy link',
  copied: 'The link is copied. It replays this run up to this moment.',
  inAddress: 'The link is in the address bar. Copy it from there.',
  newCluster: 'New cluster',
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
  changes: {
    nothing: 'Only time passes.',
    list: (parts: Iterable<string>) => new Intl.ListFormat('en-GB').format(parts),
    started: 'starts',
    stopped: 'stops',
    received: (message: string, peers: string) => `receives ${message} from ${peers}`,
    sent: (message: string, peers: string) => `sends ${message} to ${peers}`,
    role: (role: string, term: number) => `becomes ${role} in term ${term}`,
    appended: (index: number) => `appends up to entry ${index}`,
    stored: (index: number) => `has its log on disk up to entry ${index}`,
    committed: (index: number) => `commits up to entry ${index}`,
    roles: {
      follower: 'a follower',
      'pre-candidate': 'a pre-candidate',
      candidate: 'a candidate',
      leader: 'the leader',
    },
    messages: {
      'vote-request': 'RequestVote',
      'vote-response': 'an answer to RequestVote',
      'append-request': 'AppendEntries',
      'append-response': 'an answer to AppendEntries',
      heartbeat: 'a heartbeat',
      'heartbeat-response': 'a heartbeat response',
      'snapshot-request': 'a part of a snapshot',
      'snapshot-response': 'a snapshot response',
      'timeout-now': 'a handover request',
      'propose-request': 'a forwarded write',
      'propose-response': 'a write response',
      'read-request': 'a read request',
      'read-response': 'a read response',
      'membership-request': 'a change of members',
      'membership-response': 'a membership response',
    },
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
