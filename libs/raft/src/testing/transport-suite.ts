import assert from 'node:assert/strict';
import type { Message } from '../core/message.js';
import type { RaftError } from '../errors.js';
import type { PeerAddress } from '../transport/transport.js';
import { eventually } from './eventually.js';
import { highIndex, type SuiteCase } from './suite.js';
import { type NewTransport, type NodeOptions, type Recorder, testCase } from './transport/group.js';
import {
  append,
  heartbeat,
  inText,
  otherRequests,
  proposal,
  response,
} from './transport/messages.js';

export type { NewTransport } from './transport/group.js';

/** Tests of how messages are delivered. */
const delivery = [
  testCase(
    'delivers requests to a peer unchanged, with the identity of the sender',
    async (group) => {
      const [n1, n2] = await group.startAll('n1', 'n2');
      await group.connect(n1, n2);
      const sent = [heartbeat, append(1, 3), proposal(1), append(4, 2000), ...otherRequests];
      for (const message of sent) n1.transport.send('n2', message);
      await n2.receives(sent.length);
      const contents = (messages: readonly Message[]) =>
        new Set(messages.map((message): unknown => JSON.parse(inText(message))));
      assert.deepEqual(contents(n2.messages.map(({ message }) => message)), contents(sent));
      assert.deepEqual(senderOf(n2), { from: 'n1', incarnation: 'n1-a', clusterId: 'c1' });
    },
  ),

  testCase('keeps the order of append requests, and the order of proposals', async (group) => {
    const [n1, n2] = await group.startAll('n1', 'n2');
    await group.connect(n1, n2);
    for (let at = 1; at <= 50; at++) {
      n1.transport.send('n2', append(at, at % 2 === 0 ? 1 : 100));
      n1.transport.send('n2', proposal(at));
    }
    await n2.receives(100);
    const upwards = Array.from({ length: 50 }, (_, at) => at + 1);
    const sent = n2.messages.map(({ message }) => message);
    const appends = sent.filter((message) => message.type === 'append-request');
    const proposals = sent.filter((message) => message.type === 'propose-request');
    assert.deepEqual(
      appends.map(({ prevIndex }) => prevIndex + 1),
      upwards,
    );
    assert.deepEqual(
      proposals.map(({ id }) => id),
      upwards,
    );
  }),

  testCase('delivers responses on the connection of the requests', async (group) => {
    const [n1, n2] = [await group.start('n1'), await group.start('n2', { clusterId: null })];
    await group.connect(n1, n2);
    n1.transport.send('n2', heartbeat);
    await n2.receives(1);
    n2.transport.send('n1', response);
    await n1.receives(1);
    assert.deepEqual(
      n1.messages.map(({ message }) => inText(message)),
      [inText(response)],
    );
    assert.deepEqual(senderOf(n1), { from: 'n2', incarnation: 'n2-a', clusterId: 'c1' });
  }),

  testCase('delivers responses to append requests and proposals', async (group) => {
    const [n1, n2] = await group.startAll('n1', 'n2');
    await group.connect(n1, n2);
    n1.transport.send('n2', append(1, 1));
    await n2.receives(1);
    const match = { match: 1, rejectedIndex: 0, conflictIndex: 0, conflictTerm: 0 };
    const answers: Message[] = [
      { type: 'append-response', term: 3, session: 1, ...match },
      { type: 'propose-response', term: 3, id: 1, refusal: null, index: 2, entryTerm: 3 },
    ];
    for (const answer of answers) n2.transport.send('n1', answer);
    await eventually(() =>
      assert.deepEqual(
        typesOf(n1),
        answers.map(({ type }) => type),
      ),
    );
  }),

  testCase(
    'reports the negotiated protocol with every message and every peer state',
    async (group) => {
      const [n1, n2] = await group.startAll('n1', 'n2');
      await group.connect(n1, n2);
      n1.transport.send('n2', heartbeat);
      await n2.receives(1);
      const { protocol } = n1.stateOf('n2');
      assert.ok(protocol !== null && protocol >= 1, 'expected a protocol version of at least 1');
      n2.transport.send('n1', response);
      await n1.receives(1);
      assert.deepEqual([n1.messages[0]?.protocol, n2.messages[0]?.protocol], [protocol, protocol]);
    },
  ),

  testCase(
    'delivers a trace id only with its own message, if it supports trace ids',
    async (group) => {
      const [n1, n2] = await group.startAll('n1', 'n2');
      await group.connect(n1, n2);
      const ids = [7, undefined, 2 ** 40];
      for (const [at, id] of ids.entries()) n1.transport.send('n2', proposal(at + 1), id);
      await n2.receives(3);
      for (const [at, { message, traceId }] of n2.messages.entries()) {
        assert.equal(inText(message), inText(proposal(at + 1)));
        if (traceId !== undefined) assert.equal(traceId, ids[at]);
      }
    },
  ),

  testCase('silently drops messages to peers without a connection', async (group) => {
    const [n1, n2] = await group.startAll('n1', 'n2');
    n1.transport.send('n2', heartbeat);
    n1.transport.send('n2', response);
    await group.connect(n1, n2);
    n2.transport.send('n1', heartbeat);
    n1.transport.send('n2', append(1, 1));
    await eventually(() => assert.deepEqual(typesOf(n2), ['append-request']));
    assert.deepEqual(typesOf(n1), []);
  }),

  testCase('never delivers a message before send has returned', async (group) => {
    const [n1, n2] = await group.startAll('n1', 'n2');
    await group.connect(n1, n2);
    n1.transport.send('n2', heartbeat);
    assert.deepEqual(typesOf(n2), []);
    await eventually(() => assert.deepEqual(typesOf(n2), ['heartbeat']));
  }),
];

/** The identity of the sender in the first message. */
function senderOf({ messages: [first] }: Recorder) {
  assert.ok(first !== undefined, 'expected a message');
  const { from, incarnation, clusterId } = first;
  return { from, incarnation, clusterId };
}

function typesOf({ messages }: Recorder): string[] {
  return messages.map(({ message }) => message.type);
}

interface RefusedPeer {
  readonly as?: NodeOptions;
  readonly target?: Partial<PeerAddress>;
  readonly error: RegExp;
}

const refusedPeers: Readonly<Record<string, RefusedPeer>> = {
  'of another cluster': { as: { clusterId: 'c2' }, error: /c2.*c1|c1.*c2/ },
  'with an unexpected id': { target: { id: 'n9' }, error: /n2.*n9|n9.*n2/ },
  'with an emptied volume': {
    target: { incarnation: 'n2-before' },
    error: /n2-a.*n2-before|n2-before.*n2-a/,
  },
};

/** Tests of which nodes connect to each other. */
const handshakes = [
  testCase(
    'returns the identity of the node at an address, also to a blank node',
    async (group) => {
      const n1 = await group.start('n1', { clusterId: null });
      const n2 = await group.start('n2', { clusterId: null });
      const n3 = await group.start('n3', { clusterId: 'other' });
      assert.deepEqual(await n1.transport.probe(n2.address), n2.self);
      assert.deepEqual(await n1.transport.probe(n3.address), n3.self);
      assert.deepEqual([...n2.refusals, ...n2.disconnects], []);
    },
  ),

  testCase('passes on the optional fields of an identity, in both directions', async (group) => {
    const [n1, n2] = [await group.start('n1'), await group.start('n2', { clusterId: null })];
    const acknowledged = [{ nodeId: 'n3', incarnation: 'a', term: 3, index: 7, entryTerm: 2 }];
    const flags = { isRolledBack: true, hasLeader: true, holdFeatures: true };
    n1.self = {
      ...n1.self,
      ...flags,
      address: n1.address,
      run: 'r',
      features: ['f'],
      acknowledged,
    };
    const initialMembers = [{ id: 'n2', address: n2.address }];
    const restored = { backup: 'b', index: highIndex };
    n2.self = { ...n2.self, founding: { initialMembers, contactedBy: 'c1', restored } };
    assert.deepEqual(await n1.transport.probe(n2.address), n2.self);
    assert.deepEqual(await n2.transport.probe(n1.address), n1.self);
    await group.connect(n1, n2);
    await eventually(() => assert.deepEqual(n2.dialer, n1.self));
  }),

  testCase('names the address when no node answers there', async (group) => {
    const [n1, n2] = await group.startAll('n1', 'n2');
    await n2.transport.close();
    await assert.rejects(n1.transport.probe(n2.address), (error: RaftError) => {
      const { code, retryable, outcome, message } = error;
      assert.deepEqual([code, retryable, outcome], ['peer-unreachable', true, 'not-applied']);
      return message.includes(n2.address);
    });
  }),

  ...Object.entries(refusedPeers).map(([what, { as, target, error }]) =>
    testCase(
      `refuses to connect to a node ${what}, and reports the reason on both nodes`,
      async (group) => {
        const [n1, n2] = [await group.start('n1'), await group.start('n2', as)];
        const peer = n2.asPeer(target);
        n1.transport.setPeers([peer]);
        await eventually(() => assert.match(n1.stateOf(peer.id).error ?? '', error));
        await eventually(() => assert.match(n2.refusals[0] ?? '', error));
        n1.transport.send(peer.id, heartbeat);
        assert.ok(!n1.stateOf(peer.id).connected, 'expected no connection to a rejected peer');
        assert.deepEqual([n2.messages, n2.disconnects], [[], []]);
      },
    ),
  ),

  testCase(
    'reports a rejected dialer to `greeted`, with the node that it expects',
    async (group) => {
      const [n1, n2] = [await group.start('n1'), await group.start('n2', { clusterId: null })];
      n1.transport.setPeers([n2.asPeer({ incarnation: 'lost' })]);
      await eventually(() => assert.match(n2.greetings.join(), /n1 of c1 expects n2 lost/));
    },
  ),

  testCase('does not let a blank node send requests', async (group) => {
    const [n1, n2] = [await group.start('n1', { clusterId: null }), await group.start('n2')];
    n1.transport.setPeers([n2.asPeer()]);
    await eventually(() => assert.match(n1.stateOf('n2').error ?? '', /n1 belongs to no cluster/));
  }),

  testCase(
    'reads the identity again for every handshake, and reports a repeated error once',
    async (group) => {
      const [n1, n2] = [await group.start('n1'), await group.start('n2', { clusterId: 'c2' })];
      n1.transport.setPeers([n2.asPeer()]);
      await eventually(() => assert.ok(n2.refusals.length > 2, 'expected n1 to dial again'));
      n2.self = { ...n2.self, clusterId: 'c1' };
      await n1.reports('n2', 'connected');
      assert.equal(n1.states.length, 2, 'expected one `peerState` for the error, and one after it');
    },
  ),

  testCase('refuses to listen at an address that is in use', async (group) => {
    const n1 = await group.start('n1');
    const { address } = n1;
    await assert.rejects(group.start('n2', { address }), (error: Error) =>
      error.message.includes(address),
    );
  }),
];

/** Tests of how connections are closed, replaced and opened again. */
const connections = [
  testCase('reports once that the connection of a peer was closed', async (group) => {
    const [n1, n2] = await group.startAll('n1', 'n2');
    await group.connect(n1, n2);
    await group.connect(n2, n1);
    await n1.transport.close();
    await eventually(() => assert.deepEqual(n2.disconnects, ['n1']));
    await n2.reports('n1', 'disconnected');
    assert.deepEqual([n1.disconnects, n2.disconnects], [[], ['n1']]);
  }),

  testCase('reconnects to a peer that restarts at the same address', async (group) => {
    const [n1, before] = await group.startAll('n1', 'n2');
    await group.connect(n1, before);
    await before.transport.close();
    await n1.reports('n2', 'disconnected');
    const after = await group.start('n2', { address: before.address });
    await n1.reports('n2', 'connected');
    n1.transport.send('n2', heartbeat);
    await after.receives(1);
    assert.deepEqual(before.messages, []);
  }),

  testCase('closes the connection to a removed peer, and keeps the others', async (group) => {
    const [n1, n2, n3] = await group.startAll('n1', 'n2', 'n3');
    n1.transport.setPeers([n2.asPeer(), n3.asPeer()]);
    await Promise.all(['n2', 'n3'].map((peer) => n1.reports(peer, 'connected')));
    n1.transport.setPeers([n3.asPeer()]);
    await eventually(() => assert.deepEqual(n2.disconnects, ['n1']));
    n1.transport.send('n2', heartbeat);
    n1.transport.send('n3', heartbeat);
    await n3.receives(1);
    assert.deepEqual([n2.messages, n3.disconnects], [[], []]);
  }),

  testCase(
    'does not dial a peer again that was removed after a failed connection',
    async (group) => {
      const n2 = await group.start('n2', { clusterId: 'c2' });
      const [n1, n3] = [await group.start('n1'), await group.start('n3', { clusterId: 'c3' })];
      n1.whenDown = () => n1.transport.setPeers([]);
      n1.transport.setPeers([n2.asPeer()]);
      await eventually(() => assert.equal(n2.refusals.length, 1, 'expected one rejection'));
      n3.transport.setPeers([n2.asPeer()]);
      await eventually(() => assert.equal(n2.refusals.length, 5, 'expected n3 to dial again'));
      assert.equal(n2.refusals.filter((reason) => reason.includes('c1')).length, 1);
    },
  ),

  testCase('connects to the new address of a peer that has moved', async (group) => {
    const [n1, before] = await group.startAll('n1', 'n2');
    await group.connect(n1, before);
    const after = await group.start('n2');
    n1.transport.setPeers([after.asPeer()]);
    await eventually(() => assert.deepEqual(before.disconnects, ['n1']));
    await eventually(() => {
      n1.transport.send('n2', heartbeat);
      assert.ok(after.messages.length > 0, 'expected a message at the new address');
    });
  }),

  testCase(
    'replaces the connection of a peer by a newer one without reporting a disconnect',
    async (group) => {
      const [n1, before] = await group.startAll('n1', 'n2');
      await group.connect(before, n1);
      // Otherwise two nodes with the same id would replace each other's connection endlessly.
      before.whenDown = () => before.transport.setPeers([]);
      const after = await group.start('n2', { incarnation: 'n2-b' });
      await group.connect(after, n1);
      await before.reports('n1', 'disconnected');
      after.transport.send('n1', heartbeat);
      await eventually(() => assert.equal(n1.messages[0]?.incarnation, 'n2-b'));
      assert.deepEqual(n1.disconnects, []);
    },
  ),

  testCase(
    'delivers nothing after close was called, even from within a delivery',
    async (group) => {
      const [n1, n2] = await group.startAll('n1', 'n2');
      await group.connect(n1, n2);
      let closing: Promise<void> | undefined;
      n2.whenReceived = () => {
        closing ??= n2.transport.close();
      };
      for (let count = 0; count < 3; count++) n1.transport.send('n2', heartbeat);
      await eventually(() => assert.notEqual(closing, undefined, 'expected a message'));
      await closing;
      await n1.reports('n2', 'disconnected');
      assert.equal(n2.messages.length, 1, 'expected no message after `close`');
    },
  ),

  testCase(
    'sends, receives and reports nothing after it was closed, and rejects calls',
    async (group) => {
      const [n1, n2] = await group.startAll('n1', 'n2');
      await group.connect(n1, n2);
      await group.connect(n2, n1);
      n2.transport.send('n1', heartbeat);
      await n1.transport.close();
      const before = [n1.messages.length, n1.states.length, n1.disconnects.length];
      n1.transport.send('n2', heartbeat);
      n1.transport.setPeers([n2.asPeer()]);
      await assert.rejects(n1.transport.probe(n2.address), { code: 'stopped' });
      await n2.reports('n1', 'disconnected');
      assert.deepEqual([n1.messages.length, n1.states.length, n1.disconnects.length], before);
      assert.deepEqual(n2.messages, []);
      await n1.transport.close();
    },
  ),
];

/** Tests everything that a node relies on in a transport. Each case takes at most 10 seconds and closes its transports. */
export const transportSuite: readonly SuiteCase<NewTransport>[] = [
  ...delivery,
  ...handshakes,
  ...connections,
];
