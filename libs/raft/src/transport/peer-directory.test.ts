import { expect, onTestFinished, test, vi } from 'vitest';
import { eventually } from '../testing/eventually.js';
import { faultyTransport } from './faults/faulty-transport.js';
import type { HelloRefusal } from './handshake.js';
import type { LocalIdentity } from './hello-parts.js';
import { memoryNetwork } from './memory-transport.js';
import type { PeerDirectory } from './peer-directory.js';
import { tcpTransport } from './tcp-transport.js';
import { heartbeat, n1, n2, recorder } from './test/wire.js';
import type { Transport } from './transport.js';

/** A directory whose answers each test sets. */
function directory() {
  return {
    addressOf: vi.fn<PeerDirectory['addressOf']>(),
    answered: vi.fn<PeerDirectory['answered']>(),
    failed: vi.fn<PeerDirectory['failed']>(),
    closed: vi.fn<PeerDirectory['closed']>(),
    refusalOf: vi.fn<PeerDirectory['refusalOf']>(() => null),
  };
}

async function listen(transport: Transport, self: LocalIdentity) {
  onTestFinished(() => transport.close());
  const node = { ...recorder(), transport, directory: directory(), identity: () => self };
  return { ...node, address: await transport.listen(node) };
}

const network = memoryNetwork();
const tcp = () => tcpTransport({ listen: { host: '127.0.0.1', port: 0 } });
const transports: [string, (name: string) => Transport][] = [
  ['TCP', tcp],
  ['TCP with injected faults', () => faultyTransport(tcp())],
  ['memory', (name) => network.transport(name)],
];

test.each(transports)(
  'over %s, a peer is dialled at the address that the directory returns at that moment',
  async (_, make) => {
    const dialer = await listen(make('dialer'), n1);
    const other = await listen(make('other'), { ...n2, nodeId: 'n3' });
    const peer = await listen(make('peer'), n2);
    dialer.directory.addressOf.mockReturnValueOnce(other.address).mockReturnValue(peer.address);
    dialer.transport.setPeers([{ id: 'n2', address: 'given:1', incarnation: 'b' }]);

    await eventually(() => expect(dialer.peerState.mock.lastCall?.[1].connected).toBe(true));
    const refusal = expect.objectContaining({ code: 'node-mismatch' }) as HelloRefusal;
    expect(dialer.directory.failed.mock.calls).toEqual([['n2', other.address, refusal]]);
    expect(dialer.directory.answered.mock.calls).toEqual([['n2', peer.address, n2]]);

    // The connection stays open, because this is its address.
    dialer.transport.setPeers([{ id: 'n2', address: peer.address, incarnation: 'b' }]);
    dialer.transport.send('n2', heartbeat);
    await eventually(() => expect(peer.received).toHaveBeenCalledOnce());
    await peer.transport.close();
    await eventually(() => expect(dialer.directory.closed.mock.calls).toEqual([['n2']]));
  },
);

test.each(transports)(
  'over %s, a dialer that the directory refuses gets the reason, and only a permanent refusal is reported',
  async (_, make) => {
    const [dialer, peer] = [await listen(make('dialer2'), n1), await listen(make('peer2'), n2)];
    const temporary = { code: 'unchecked', message: 'wait' };
    const copy = { code: 'copy', message: 'a copy' };
    peer.directory.refusalOf.mockReturnValueOnce(temporary).mockReturnValueOnce(copy);
    dialer.transport.setPeers([{ id: 'n2', address: peer.address, incarnation: 'b' }]);

    await eventually(() => expect(dialer.peerState.mock.lastCall?.[1].connected).toBe(true));
    expect(dialer.directory.failed.mock.calls).toEqual([
      ['n2', peer.address, temporary],
      ['n2', peer.address, copy],
    ]);
    expect(peer.refused.mock.calls.map(([, reason]) => reason)).toEqual(['a copy']);
    expect(peer.directory.refusalOf.mock.calls[0]).toEqual([n1]);
  },
);
