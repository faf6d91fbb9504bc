import {
  beforeStep,
  changeMessages,
  nothing,
  type Planted,
  withInput,
  withStep,
} from './planted.js';
import { delayedHeartbeats, heartbeatsOfEarlierRuns, staleLeaders } from './conditions.js';

interface PrivateReads {
  readonly waiting: unknown[];
  readonly rounds: readonly { position: number; readonly tickets: unknown[] }[];
}

/** Faults in reads, which use no log entry (thesis §6.4). */
export const readFaults: readonly Planted[] = [
  {
    name: 'reads-without-proof',
    what: 'a leader answers reads without checking that it still leads',
    // etcd-io/etcd#741
    product: withInput((input, raft) => {
      if (input.type !== 'read' || raft.leadership === null) return input;
      raft.answer({ type: 'readable', id: input.id, index: raft.commitIndex });
      return nothing;
    }),
    breaks: ['linearizable'],
  },
  {
    name: 'reads-before-its-own-entry',
    what: 'a new leader answers reads before its no-op entry is committed',
    product: beforeStep(({ leadership }) => {
      if (leadership !== null) Object.assign(leadership, { termStart: 0 });
    }),
    breaks: ['linearizable'],
    weather: staleLeaders,
  },
  {
    name: 'confirms-reads-for-ever',
    what: 'a follower that has confirmed one read counts as confirming all later ones',
    // Goes further than etcd-io/raft#397.
    product: beforeStep(({ leadership }) => {
      for (const progress of leadership?.progress.values() ?? []) {
        if (progress.readPosition > 0) progress.readPosition = Infinity;
      }
    }),
    breaks: ['linearizable'],
    weather: staleLeaders,
  },
  {
    name: 'joins-the-round-under-way',
    what: 'a read is answered with a confirmation round that began before it',
    // etcd-io/etcd#20418
    product: beforeStep(({ leadership }) => {
      if (leadership === null) return;
      const reads = leadership.reads as unknown as PrivateReads;
      leadership.reads.add = (ticket) =>
        (reads.rounds.at(-1)?.tickets ?? reads.waiting).push(ticket);
    }),
    breaks: ['linearizable'],
    weather: staleLeaders,
  },
  {
    name: 'confirms-old-heartbeats',
    what: 'a follower confirms a heartbeat of an older term, and sessions repeat after a restart',
    product: withStep((step, raft) => {
      Object.assign(raft, { lastSession: 0 });
      return (input) => {
        if (input.type !== 'message' || input.message.type !== 'heartbeat') return step(input);
        const { session, readPosition, sentAt } = input.message;
        return changeMessages(step(input), (sent) =>
          sent.message.type === 'heartbeat-response' && sent.message.session !== session
            ? { ...sent, message: { ...sent.message, session, readPosition, sentAt } }
            : sent,
        );
      };
    }),
    // The leader usually notices a read position or a time that it has not reached in this run.
    breaks: ['goodMessages', 'linearizable'],
    weather: heartbeatsOfEarlierRuns,
  },
  {
    name: 'leases-for-ever',
    what: 'the lease of a leader never ends',
    // In Consul#54, a lease lasted longer than the next election.
    product: beforeStep(({ leadership }) => {
      for (const progress of leadership?.progress.values() ?? []) {
        if (progress.leaseUntil > 0) progress.leaseUntil = Infinity;
      }
    }),
    breaks: ['linearizable'],
    weather: { ...staleLeaders, leaseReads: true },
  },
  {
    name: 'trusts-old-news',
    what: 'a follower treats delayed heartbeats as new',
    // The age of its state counts from when a heartbeat was received, not from when it was sent.
    product: withInput((input, { clock }) => {
      if (input.type !== 'message' || input.message.type !== 'heartbeat') return input;
      return { ...input, message: { ...input.message, echo: Math.floor(clock.time) } };
    }),
    breaks: ['boundedStaleness'],
    weather: delayedHeartbeats,
  },
];

/** Needs an order of messages that is too rare for the simulator. The model checker finds it. */
export const laterRoundFault: Planted = {
  name: 'confirms-later-rounds',
  what: 'the responses to one round of reads also confirm the later rounds that are in flight',
  product: beforeStep(({ leadership }) => {
    const { rounds = [] } = (leadership?.reads ?? {}) as Partial<PrivateReads>;
    for (const round of rounds) round.position = rounds[0]?.position ?? 0;
  }),
  breaks: ['linearizable'],
};
