import type { Entry, LogIndex } from '@quorate/raft';
import { defaultElections, EntryBatch, findMember, type Input } from '@quorate/raft/internals';
import { beforeStep, nothing, type Planted, withInput, withStep } from './planted.js';
import {
  followersBehindTheMemory,
  lateMessages,
  messagesOfEmptiedNodes,
  replacedLeaders,
} from './conditions.js';

/** Faults in replication (paper §5.3), also of entries that the leader reads from its disk. */
export const replicationFaults: readonly Planted[] = [
  {
    name: 'truncates-at-stale-requests',
    what: 'truncates its log when an old request arrives late',
    // Does not check whether any entry differs (CCF#6016). The removed entries are never sent again, because the
    // follower has already acknowledged them.
    product: beforeStep((raft, input) => {
      if (input.type !== 'message' || input.message.type !== 'append-request') return;
      const { term, prevIndex, prevTerm } = input.message;
      const agrees = term === raft.term && raft.log.termAt(prevIndex) === prevTerm;
      if (agrees && prevIndex < raft.log.lastIndex && raft.role === 'follower') {
        raft.truncate(prevIndex + 1);
      }
    }),
    breaks: ['commitRises', 'majorityCommit', 'liveness'],
    weather: lateMessages,
  },
  {
    name: 'takes-answers-of-earlier-streams',
    what: 'accepts responses to an earlier replication stream',
    // The stream is from another term, or from before the follower was emptied (openraft).
    product: withInput((input, { leadership, configuration, term }) => {
      if (input.type !== 'message' || input.message.type !== 'append-response') return input;
      const session = leadership?.progress.get(input.from)?.session;
      const member = findMember(configuration, input.from);
      if (session === undefined || member === undefined) return input;
      const { incarnation } = member;
      return { ...input, incarnation, message: { ...input.message, term, session } };
    }),
    breaks: ['majorityCommit', 'goodMessages', 'stateMachineSafety', 'liveness'],
    weather: messagesOfEmptiedNodes,
  },
  {
    name: 'never-sends-again',
    what: 'never sends lost entries again',
    product: beforeStep(({ leadership }) => {
      for (const progress of leadership?.progress.values() ?? []) {
        progress.heartbeatAnswered = () => undefined;
      }
    }),
    breaks: ['liveness'],
  },
  {
    name: 'hears-no-replaced-leader',
    what: 'ignores a leader that was emptied and added again in an entry that this node does not have',
    // The node ignores every incarnation that is not in its own log, so it never receives that entry.
    product: withInput((input, raft) =>
      input.type === 'message' && raft.isImpostor(input.from, input.incarnation) ? nothing : input,
    ),
    breaks: ['liveness'],
    weather: replacedLeaders,
  },
  {
    name: 'sends-replaced-entries',
    what: 'reads entries from its disk that it has replaced since, and sends them',
    product: withStep((step, raft) => {
      raft.log.evicted.matches = () => true;
      const first = new Map<LogIndex, Entry>();
      const withFirstVersions = (input: Input): Input => {
        if (input.type !== 'entries-read' || 'error' in input.result) return input;
        const entries = [...input.result].map((entry) => first.get(entry.index) ?? entry);
        return { ...input, result: EntryBatch.of(entries) };
      };
      return (input) => {
        const effects = step(withFirstVersions(input));
        for (const entry of effects.write?.entries ?? []) {
          if (!first.has(entry.index)) first.set(entry.index, entry);
        }
        return effects;
      };
    }),
    breaks: ['wireForm', 'goodMessages', 'logMatching', 'stateMachineSafety'],
    weather: followersBehindTheMemory,
  },
  {
    name: 'gives-up-after-a-failed-read',
    what: 'ignores all reads from its disk after one has failed',
    // Its followers then wait for ever.
    product: withStep((step) => {
      let hasFailed = false;
      return (input) => {
        if (input.type !== 'entries-read') return step(input);
        hasFailed ||= 'error' in input.result;
        return step(hasFailed ? nothing : input);
      };
    }),
    breaks: ['liveness'],
    weather: {
      ...followersBehindTheMemory,
      faults: { kinds: ['isolate', 'disk-failure'], everyMs: [0, 200] },
    },
  },
  {
    name: 'keeps-a-stalled-leader',
    what: 'heartbeats keep a leader whose entries reach no quorum',
    product: withInput((input) => {
      if (input.type !== 'message' || input.message.type !== 'heartbeat') return input;
      return { ...input, message: { ...input.message, isStalled: false } };
    }),
    breaks: ['toleratesMinority'],
    weather: { elections: [defaultElections] },
  },
];
