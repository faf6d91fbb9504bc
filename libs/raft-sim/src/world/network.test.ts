import { beforeEach, describe, expect, test } from 'vitest';
import type { Message, NodeId } from '@quorate/raft';
import { PROTOCOLS } from '@quorate/raft/internals';
import { Journal } from '../journal.js';
import { Random } from '../time/random.js';
import { Timeline } from '../time/timeline.js';
import { type Barrier, calm, LinkConditions } from './link-conditions.js';
import { Lifetime } from './lifetime.js';
import { Network, NetworkTransport } from './network.js';

const request: Message = { type: 'read-request', term: 1, id: 7 };
const response: Message = { type: 'read-response', term: 1, id: 7, refusal: null, index: 3 };
const commands = [{ type: 'command', data: new Uint8Array(2) }] as const;
const write: Message = { type: 'propose-request', term: 1, id: 8, commands };
const never = () => false;

let timeline: Timeline;
let links: LinkConditions;
let network: Network;
let journal: Journal;

/** Starts a transport that dials one peer. `seen` lists what it reports to its node. */
async function start(
  id: NodeId,
  peer: NodeId,
  { incarnation = `${id}.1`, protocols = PROTOCOLS } = {},
) {
  const host = { id, lifetime: new Lifetime(timeline), isCopy: false };
  const transport = new NetworkTransport(host, `${id}:9000`, network, protocols);
  const node = { transport, seen: [] as string[], refusals: [] as string[], protocol: 0 };
  let isConnected = false;
  await transport.listen({
    identity: () => ({ nodeId: id, incarnation, clusterId: 'cluster', attributes: {} }),
    received: ({ from, message, protocol }) => {
      node.seen.push(`${message.type} from ${from}`);
      node.protocol = protocol;
    },
    disconnected: (from) => node.seen.push(`lost ${from}`),
    refused: (_remote, reason) => node.refusals.push(reason),
    peerState: (to, { connected }) => {
      if (connected !== isConnected) node.seen.push(`${connected ? 'reaches' : 'misses'} ${to}`);
      isConnected = connected;
    },
  });
  transport.setPeers([{ id: peer, incarnation: `${peer}.1`, address: `${peer}:9000` }]);
  return node;
}

async function pass(ms: number): Promise<void> {
  await timeline.runUntil(timeline.now + ms, never);
}

function create(conditions = calm): void {
  timeline = new Timeline();
  journal = new Journal(timeline, 1);
  links = new LinkConditions(conditions, timeline, new Random(2));
  network = new Network({
    links,
    checksIncarnation: true,
    timeline,
    random: new Random(1),
    journal,
  });
}

beforeEach(() => create());

describe('the simulated network', () => {
  test('carries requests on the connection that their sender dialled, and responses on the same one', async () => {
    const a = await start('a', 'b');
    const b = await start('b', 'nobody');
    a.transport.send('b', request);
    await pass(1000);
    expect(b.seen).toEqual([]);
    a.transport.send('b', request);
    b.transport.send('a', response);
    b.transport.send('a', request);
    await pass(10);
    expect(b.seen).toEqual(['read-request from a']);
    expect(a.seen).toEqual(['reaches b', 'read-response from b']);
  });

  test('delivers nothing to a restarted process that was sent to the previous one', async () => {
    const a = await start('a', 'b');
    const b = await start('b', 'nobody');
    await pass(1000);
    a.transport.send('b', request);
    await b.transport.close();
    const next = await start('b', 'nobody');
    await pass(10);
    expect(next.seen).toEqual([]);
    expect(a.seen).toEqual(['reaches b', 'misses b']);
    await pass(1000);
    expect(a.seen.at(-1)).toBe('reaches b');
  });

  test('reports when the connection with a peer’s requests closes', async () => {
    const a = await start('a', 'b');
    const b = await start('b', 'nobody');
    await pass(1000);
    await a.transport.close();
    await pass(10);
    expect(b.seen).toEqual(['lost a']);
  });

  test('refuses a dialler that expects another incarnation, by the product’s handshake', async () => {
    const a = await start('a', 'b');
    const b = await start('b', 'nobody', { incarnation: 'b.2' });
    await pass(5000);
    expect(a.seen).toEqual([]);
    expect(b.refusals[0]).toContain('the volume of b (b.2) is not the one that the cluster knows');
  });

  test.each([
    ['cut', []],
    ['clogged', ['read-request from a']],
  ] as const)(
    'after a link was %s, these blocked messages arrive: %j',
    async (mode, afterwards) => {
      const a = await start('a', 'b');
      const b = await start('b', 'nobody');
      await pass(1000);
      const barrier: Barrier = { mode, blocks: (from) => from === 'a' };
      links.raise(barrier);
      a.transport.send('b', request);
      b.transport.send('a', response);
      await pass(1000);
      expect(b.seen).toEqual([]);
      expect(a.seen.at(-1)).toBe('read-response from b');
      links.remove(barrier);
      await pass(1000);
      expect(b.seen).toEqual(afterwards);
    },
  );

  test('may deliver a message twice, but never a client’s write', async () => {
    create({ ...calm, duplicateChance: 1 });
    const a = await start('a', 'b');
    const b = await start('b', 'nobody');
    await pass(1000);
    a.transport.send('b', request);
    a.transport.send('b', write);
    await pass(10);
    expect([...b.seen].sort()).toEqual([
      'propose-request from a',
      'read-request from a',
      'read-request from a',
    ]);
  });

  test('loses and duplicates no messages after it was healed', async () => {
    create({ ...calm, lossChance: 1, duplicateChance: 1 });
    const a = await start('a', 'b');
    const b = await start('b', 'nobody');
    links.heal();
    await pass(1000);
    a.transport.send('b', request);
    await pass(10);
    expect(b.seen).toEqual(['read-request from a']);
  });

  test('parses the received bytes as a stream, and closes a connection with corrupted bytes', async () => {
    create({ ...calm, noiseChance: 0.3 });
    const a = await start('a', 'b');
    const b = await start('b', 'nobody');
    await pass(1000);
    for (let sent = 0; sent < 200; sent++) {
      a.transport.send('b', request);
      await pass(2);
    }
    await pass(1000);
    expect(journal.violation).toBeNull();
    expect(journal.counts.framesGarbled).toBeGreaterThan(0);
    expect(journal.counts.streamsBroken).toBe(journal.counts.framesGarbled);
    expect(new Set(b.seen)).toEqual(new Set(['read-request from a', 'lost a']));
    expect(a.seen.filter((each) => each === 'misses b')).not.toEqual([]);
  });

  test('connects nodes of two versions with the newest protocol that both speak', async () => {
    const a = await start('a', 'b', { protocols: { oldest: 3, newest: 4 } });
    const b = await start('b', 'nobody', { protocols: { oldest: 3, newest: 3 } });
    await pass(1000);
    a.transport.send('b', request);
    await pass(10);
    expect(b.seen).toEqual(['read-request from a']);
    expect(b.protocol).toBe(3);
  });
});
