import { type LookupAddress, promises as dns } from 'node:dns';
import { afterEach, expect, test, vi } from 'vitest';
import { eventually } from '../testing/eventually.js';
import { n2, serveAsN2, startN1 } from './test/wire.js';

const loopback = [{ address: '127.0.0.1', family: 4 }];
const failure = (code: string) => Object.assign(new Error(`getaddrinfo ${code}`), { code });
const silence = () => new Promise<never>(() => undefined);

afterEach(() => vi.restoreAllMocks());

/** n1, a peer n2 with a host name, and a name server that answers as the test says. */
async function setup(handshakeMs = 50_000) {
  const resolver: { lookup(host: string, options: { all: true }): Promise<LookupAddress[]> } = dns;
  const lookup = vi.spyOn(resolver, 'lookup').mockImplementation(silence);
  const { node, handler } = await startN1({ handshakeMs });
  const address = (await serveAsN2()).address.replace('127.0.0.1', 'n2.invalid');
  const dial = () => node.setPeers([{ id: 'n2', incarnation: n2.incarnation, address }]);
  const connected = () =>
    eventually(() => expect(handler.peerState.mock.lastCall?.[1].connected).toBe(true));
  return { lookup, node, handler, address, dial, connected };
}

test('a lookup that outlasts the time for a handshake is reported, shared, and leads to a connection', async () => {
  const { lookup, node, handler, address, dial, connected } = await setup(900);
  lookup.mockImplementationOnce(async () => {
    await eventually(() => expect(handler.slowLookup).toHaveBeenCalledWith('n2.invalid'));
    expect(lookup).toHaveBeenCalledOnce();
    return loopback;
  });
  dial();
  expect(await Promise.all([node.probe(address), node.probe(address)])).toMatchObject([n2, n2]);
  await connected();
});

test.each([
  ['is silent', silence],
  ['fails', () => Promise.reject(failure('EAI_AGAIN'))],
])('the last good address is used while the name server %s', async (_how, answer) => {
  const { lookup, node, address, dial, connected } = await setup();
  lookup.mockResolvedValueOnce(loopback).mockImplementation(answer);
  await node.probe(address);
  dial();
  await connected();
});

test('a name that is gone is not dialled at its old address, and works again when it returns', async () => {
  const { lookup, node, address } = await setup();
  lookup.mockResolvedValue(loopback);
  await node.probe(address);
  lookup.mockRejectedValueOnce(failure('ENOTFOUND'));
  await expect(node.probe(address)).rejects.toThrow(/no node responds at n2.invalid.*ENOTFOUND/);
  expect(await node.probe(address)).toMatchObject(n2);
});

test('probes of a name that has timed out fail without waiting, and share one new lookup', async () => {
  const { lookup, node, address } = await setup();
  lookup.mockRejectedValueOnce(failure('EAI_AGAIN'));
  for (let n = 0; n < 5; n++) await expect(node.probe(address)).rejects.toThrow('EAI_AGAIN');
  expect(lookup).toHaveBeenCalledTimes(2);
});

test('closing the transport ends a probe that waits for a lookup', async () => {
  const { node, address } = await setup();
  const ended = expect(node.probe(address)).rejects.toMatchObject({ code: 'stopped' });
  await node.close();
  await ended;
});
