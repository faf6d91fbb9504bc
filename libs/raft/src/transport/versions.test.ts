import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { eventually } from '../testing/eventually.js';
import { memoryNetwork } from './memory-transport.js';
import type { ProtocolRange } from './protocol.js';
import { tcpTransport } from './tcp-transport.js';
import { heartbeat, n2, recorder, response } from './test/wire.js';
import type { Transport } from './transport.js';

/** These tests run as if the library also spoke a protocol 4, which does not exist yet. */
vi.mock(import('./protocol.js'), async (original) => {
  const PROTOCOLS = { oldest: 3, newest: 4 };
  const protocolRange = (part?: Partial<ProtocolRange>) => ({ ...PROTOCOLS, ...part });
  return { ...(await original()), PROTOCOLS, protocolRange };
});

type MakeTransport = (nodeId: string, protocol: ProtocolRange) => Transport;

const network = memoryNetwork();
let lastAddress = 0;
const transports: [string, MakeTransport][] = [
  ['memory', (id, protocol) => network.transport(`${id}:${++lastAddress}`, { protocol })],
  ['TCP', (_id, protocol) => tcpTransport({ listen: { host: '127.0.0.1', port: 0 }, protocol })],
];

const present = { oldest: 3, newest: 3 };
const both = { oldest: 3, newest: 4 };
const next = { oldest: 4, newest: 4 };

/** n1 dials n2. Resolves when n1 has reported the first state of the connection. */
async function connect(make: MakeTransport, protocols: { n1: ProtocolRange; n2: ProtocolRange }) {
  const dialer = { ...recorder(), node: make('n1', protocols.n1) };
  const listener = { ...recorder(), identity: () => n2, node: make('n2', protocols.n2) };
  onTestFinished(() => dialer.node.close());
  onTestFinished(() => listener.node.close());
  await dialer.node.listen(dialer);
  const address = await listener.node.listen(listener);
  dialer.node.setPeers([{ id: 'n2', address, incarnation: n2.incarnation }]);
  await eventually(() => expect(dialer.peerState).toHaveBeenCalled());
  return { dialer, listener };
}

describe.each(transports)('over %s', (_kind, make) => {
  test.each([
    [both, both, 4],
    [both, present, 3],
    [present, both, 3],
  ])('nodes that speak %j and %j use protocol %i', async (one, other, protocol) => {
    const { dialer, listener } = await connect(make, { n1: one, n2: other });
    const state = { connected: true, error: null, protocol };
    expect(dialer.peerState.mock.calls).toEqual([['n2', state]]);
    dialer.node.send('n2', heartbeat, 5);
    const request = { from: 'n1', protocol, message: heartbeat, traceId: 5 };
    await eventually(() =>
      expect(listener.received).toHaveBeenCalledWith(expect.objectContaining(request)),
    );
    listener.node.send('n1', response, 6);
    const answer = { from: 'n2', protocol, message: response, traceId: 6 };
    await eventually(() =>
      expect(dialer.received).toHaveBeenCalledWith(expect.objectContaining(answer)),
    );
  });

  test('nodes without a common protocol do not connect, and both report the reason', async () => {
    const { dialer, listener } = await connect(make, { n1: next, n2: present });
    const reason = 'n2 uses protocol 3 and n1 uses 4: update the older node';
    const error = expect.stringContaining(reason) as string;
    expect(dialer.peerState).toHaveBeenCalledWith('n2', {
      connected: false,
      error,
      protocol: null,
    });
    await eventually(() => expect(listener.refused).toHaveBeenCalledWith(expect.anything(), error));
  });

  test('a message that cannot be sent is reported with the reason', async () => {
    const { dialer } = await connect(make, { n1: both, n2: both });
    dialer.node.send('n3', heartbeat, 5);
    const lost = { peer: 'n3', direction: 'out', message: heartbeat, traceId: 5 };
    expect(dialer.lost.mock.calls).toEqual([[{ ...lost, reason: 'not connected' }]]);
  });
});
