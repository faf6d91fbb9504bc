import type { NodeId } from '@quorate/raft';
import type { Input } from '@quorate/raft/internals';
import type { Scope, Change } from './scope.js';
import { timers } from './frozen-time.js';
import { type ModelNode, oneByte } from './model-node.js';

/** Something that happens at one node. */
export interface Action {
  /** Unique among the actions of a node. */
  readonly name: string;
  /** For traces: follows the node's id. */
  readonly text: string;
  /** The scope limits how often this kind happens in one execution. Other actions are not limited. */
  readonly kind?: keyof Scope['allows'] | undefined;
  readonly perform: (node: ModelNode) => void;
}

export interface LocalAction extends Action {
  isEnabled(node: ModelNode): boolean;
}

const request = { id: 0, forward: false };
const leads = ({ core }: ModelNode) => core.role === 'leader';

function timer(name: keyof typeof timers): Action['perform'] {
  return (node) => {
    timers[name](node.raft);
    node.step({ type: 'tick' });
  };
}

const fixed: readonly LocalAction[] = [
  {
    name: 'timeout',
    kind: 'timeouts',
    text: 'reaches its election timeout',
    isEnabled: (node) => !leads(node),
    perform: timer('election'),
  },
  {
    name: 'heartbeat',
    kind: 'heartbeats',
    text: 'sends heartbeats',
    isEnabled: leads,
    perform: timer('heartbeat'),
  },
  {
    name: 'read-round',
    text: 'starts a round of reads beside an unconfirmed one',
    isEnabled: ({ raft }) => (raft.leadership?.reads.overlapAt ?? Infinity) < Infinity,
    perform: timer('readRound'),
  },
  {
    name: 'step-down',
    kind: 'stepDowns',
    text: 'has not heard from a quorum',
    isEnabled: leads,
    perform: timer('checkQuorum'),
  },
  {
    name: 'transfer-timeout',
    text: 'gives up its leadership transfer',
    isEnabled: ({ raft }) => (raft.leadership?.transfer ?? raft.handover) !== null,
    perform: timer('transfer'),
  },
  {
    name: 'crash',
    kind: 'crashes',
    text: 'crashes and restarts',
    isEnabled: () => true,
    perform: (node) => node.restart(),
  },
  {
    name: 'sync',
    text: 'completes its oldest disk write',
    isEnabled: ({ writes }) => writes.length > 0,
    perform: (node) => node.completeWrite(),
  },
  {
    name: 'snapshot',
    kind: 'snapshots',
    text: 'takes a snapshot',
    isEnabled: ({ core, writes }) =>
      writes.length === 0 && core.commitIndex > (core.snapshot?.index ?? 1),
    perform: (node) => node.takeSnapshot(),
  },
  {
    name: 'store',
    text: "stores the leader's snapshot",
    isEnabled: ({ received, writes }) => received.length > 0 && writes.length === 0,
    perform: (node) => node.storeSnapshot(),
  },
];

function atLeader(kind: Action['kind'], name: string, text: string, input: Input): LocalAction {
  return { kind, name, text, isEnabled: leads, perform: (node) => node.step(input) };
}

/** All actions except deliveries. Requests go to a leader, and are not forwarded. */
export function localActions({ changes = [] }: Scope, peers: readonly NodeId[]): LocalAction[] {
  const commands = [{ type: 'command', data: oneByte }] as const;
  return [
    ...fixed,
    atLeader('writes', 'write', 'gets a write', { type: 'propose', commands, ...request }),
    atLeader('reads', 'read', 'gets a read', { type: 'read', lease: false, ...request }),
    ...peers.flatMap((peer) => [
      atLeader('transfers', `transfer-${peer}`, `is asked to transfer leadership to ${peer}`, {
        type: 'transfer-leadership',
        id: 0,
        to: peer,
      }),
      atLeader('reconnects', `reconnect-${peer}`, `reconnects to ${peer}`, {
        type: 'connection-changed',
        peer,
        connected: true,
      }),
    ]),
    ...changes.map(changeAction),
  ];
}

export function changeAction(changes: Change): LocalAction {
  const words = changes.map(({ type, id }) => `${type} ${id}`).join(' and ');
  const change = { changes, expectedIndex: null };
  const input = { type: 'change-membership', change, ...request } as const;
  return atLeader(undefined, words.replaceAll(' ', '-'), `is asked to ${words}`, input);
}
