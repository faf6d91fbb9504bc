import { once } from 'node:events';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Message } from '../core/message.js';
import { eventually } from '../testing/eventually.js';
import { frameOf, FrameParser, messageFrame } from './frame.js';
import { decodeAnswer, encodeHello } from './handshake.js';
import {
  appendOf,
  closed,
  dial,
  dialAsN2,
  heartbeat,
  helloOf,
  n1,
  payloadsOf,
  serve,
  serveAsN2,
  startN1,
  welcomeAsN2,
} from './test/wire.js';

const up = { connected: true, error: null, protocol: 3 };
const down = { connected: false, protocol: null };

function header(length: number, crc: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeUInt32LE(length, 0);
  bytes.writeUInt32LE(crc, 4);
  return bytes;
}

/** A frame whose checksum does not fit. */
function damaged(message: Message): Buffer {
  const frame = messageFrame(message);
  frame[frame.length - 1]! ^= 1;
  return frame;
}

describe('an unknown connection', () => {
  const invalidHellos: [string, Buffer, RegExp][] = [
    ['sends HTTP', Buffer.from('GET / HTTP/1.1\r\n\r\n'), /sent an HTTP request/],
    ['announces a huge hello', header(0xffff_ffff, 0), /a frame of 4294967295 bytes/],
    ['sends a hello larger than 64 KiB', frameOf(Buffer.alloc(65_537)), /a frame of 65537 bytes/],
    ['sends a hello that is not JSON', frameOf(Buffer.from('hello')), /not JSON/],
    ['sends a wrong checksum', Buffer.concat([header(2, 7), Buffer.from('{}')]), /checksum/],
  ];
  for (const [does, bytes, reason] of invalidHellos) {
    test(`is closed and reported if it ${does}; connected peers are not affected`, async () => {
      const { handler, address } = await startN1();
      const peer = await dialAsN2(address);
      const unknown = await dial(address);
      const remote = `127.0.0.1:${unknown.localPort!}`;
      unknown.resume().write(bytes);
      await closed(unknown);
      await eventually(() => expect(handler.refused).toHaveBeenCalledTimes(1));
      expect(handler.refused).toHaveBeenCalledWith(remote, expect.stringMatching(reason));
      peer.write(messageFrame(heartbeat));
      await eventually(() => expect(handler.received).toHaveBeenCalledTimes(1));
    });
  }

  test.each(['GET', 'POST', 'DELETE'])('gets the cause as a response to %s', async (method) => {
    const { address } = await startN1();
    const response = await fetch(`http://${address}/set?key=a&value=b`, { method });
    expect(response.status).toBe(501);
    expect(await response.text()).toContain('peer port');
  });

  test('is closed after the handshake timeout if it sends nothing', async () => {
    const { handler, address } = await startN1({ handshakeMs: 30 });
    const unknown = await dial(address);
    await closed(unknown);
    await eventually(() =>
      expect(handler.refused).toHaveBeenCalledWith(expect.anything(), 'no handshake within 30 ms'),
    );
  });

  test('is closed after the handshake timeout if it sends its hello too slowly', async () => {
    const { address } = await startN1({ handshakeMs: 60 });
    const unknown = await dial(address);
    const bytes = frameOf(encodeHello(helloOf()));
    let at = 0;
    const drip = setInterval(() => unknown.write(bytes.subarray(at, ++at)), 5);
    onTestFinished(() => clearInterval(drip));
    await closed(unknown);
    expect(at).toBeLessThan(bytes.length);
  });

  test('is closed and reported when the limit of connections is reached', async () => {
    const { handler, address } = await startN1({ maxConnections: 2 });
    const peer = await dialAsN2(address);
    await dial(address);
    const third = await dial(address);
    await closed(third);
    expect(handler.refused).toHaveBeenCalledWith(
      expect.stringContaining('127.0.0.1:'),
      'the limit of 2 connections is reached',
    );
    peer.write(messageFrame(heartbeat));
    await eventually(() => expect(handler.received).toHaveBeenCalledTimes(1));
  });

  test('is closed if it sends nothing and too many others do the same', async () => {
    const { handler, address } = await startN1({ maxHandshakes: 3 });
    const peer = await dialAsN2(address);
    const silent = [await dial(address), await dial(address), await dial(address)];
    const [longest, ...others] = silent;
    const remote = `127.0.0.1:${longest!.localPort!}`;
    await dialAsN2(address, 'bulk');
    await closed(longest!);
    await eventually(() =>
      expect(handler.refused).toHaveBeenCalledWith(
        remote,
        'the other side did not identify itself, and there were 3 newer connections',
      ),
    );
    expect([peer, ...others].map(({ destroyed }) => destroyed)).toEqual([false, false, false]);
  });

  test('gets a refusal with the reason if it has no common protocol', async () => {
    const { address } = await startN1();
    const unknown = await dial(address);
    const protocols = { oldest: 4, newest: 5 };
    unknown.write(frameOf(encodeHello({ ...helloOf(), protocols })));
    const [answer] = (await once(unknown, 'data')) as [Buffer];
    expect(decodeAnswer(payloadsOf(answer)[0]!)).toMatchObject({
      refusal: { code: 'protocol-mismatch' },
    });
    await closed(unknown);
  });
});

describe('a peer', () => {
  const broken: [string, Buffer, RegExp][] = [
    ['sends a wrong checksum', damaged(heartbeat), /checksum/],
    ['announces a frame over the limit', header(0xffff_ffff, 0), /a frame of 4294967295 bytes/],
    ['sends an unknown message', frameOf(Buffer.of(200)), /unknown message type 200/],
    [
      'sends a response instead of a request',
      messageFrame({ type: 'read-response', term: 1, id: 1, refusal: null, index: 1 }),
      /read-response instead of a request/,
    ],
  ];
  for (const [does, bytes, reason] of broken) {
    test(`that ${does} is disconnected and reported by id, and its earlier messages are delivered`, async () => {
      const { handler, address } = await startN1();
      const peer = await dialAsN2(address);
      peer.write(Buffer.concat([messageFrame(heartbeat), bytes, messageFrame(heartbeat)]));
      await closed(peer);
      await eventually(() =>
        expect(handler.disconnected).toHaveBeenCalledWith('n2', expect.stringMatching(reason)),
      );
      expect(handler.received).toHaveBeenCalledTimes(1);
    });
  }

  test('that answers with invalid bytes is reported as not connected, and dialled again', async () => {
    const { node, handler } = await startN1();
    let dials = 0;
    const address = await serve((socket) => {
      dials++;
      void welcomeAsN2(socket).then(() => socket.write(frameOf(Buffer.of(200))));
    });
    node.setPeers([{ id: 'n2', address, incarnation: 'b' }]);
    await eventually(() => expect(dials).toBeGreaterThan(2));
    expect(handler.peerState).toHaveBeenCalledWith('n2', {
      ...down,
      error: expect.stringContaining('unknown message type 200') as string,
    });
  });

  test('that is no Raft node gets another error code than an unreachable one', async () => {
    const { node } = await startN1();
    const address = await serve((socket) => socket.end('HTTP/1.1 400 Bad Request\r\n\r\n'));
    await expect(node.probe(address)).rejects.toMatchObject({
      code: 'peer-mismatch',
      message: expect.stringMatching(`${address}.*is an HTTP server`) as string,
    });
  });

  test('that accepts a connection and never answers is reported as not connected, once', async () => {
    const { node, handler } = await startN1({ handshakeMs: 30 });
    const attributes = { motd: 'x'.repeat(50_000) };
    handler.identity = () => ({ ...n1, attributes });
    let dials = 0;
    const address = await serve((socket) => {
      dials++;
      socket.resume();
    });
    node.setPeers([{ id: 'n2', address, incarnation: 'b' }]);
    await eventually(() => expect(dials).toBeGreaterThan(3));
    const error = `${address}: no handshake within 30 ms`;
    expect(handler.peerState.mock.calls).toEqual([['n2', { ...down, error }]]);
    await expect(node.probe(address)).rejects.toMatchObject({ code: 'peer-unreachable' });
  });

  test('that disappears without closing its connection is reported by the node that it had dialled', async () => {
    const { handler, address } = await startN1({ keepAliveMs: 10 });
    await dialAsN2(address);
    await eventually(() =>
      expect(handler.disconnected).toHaveBeenCalledWith('n2', 'received nothing for 50 ms'),
    );
  });

  test('that disappears without closing its connection is reported by the node that had dialled it', async () => {
    const { node, handler } = await startN1({ keepAliveMs: 10 });
    const address = await serve((socket) => void welcomeAsN2(socket));
    node.setPeers([{ id: 'n2', address, incarnation: 'b' }]);
    await eventually(() =>
      expect(handler.peerState).toHaveBeenCalledWith('n2', {
        ...down,
        error: `${address}: received nothing for 50 ms`,
      }),
    );
  });

  test('that sends more bytes but never completes a frame is disconnected, because its length was corrupted', async () => {
    const { node, handler, address } = await startN1({ keepAliveMs: 5 });
    const peer = await dialAsN2(address);
    peer.write(header(1024 * 1024, 0));
    const clock = setInterval(() => peer.write(frameOf(Buffer.alloc(0))), 5);
    onTestFinished(() => clearInterval(clock));
    await eventually(() =>
      expect(handler.disconnected).toHaveBeenCalledWith(
        'n2',
        'broken frame: a frame is never completed',
      ),
    );
    expect(node.counters.brokenFrames).toBe(1);
  });

  test('that has no messages to send stays connected', async () => {
    const limits = { keepAliveMs: 5, handshakeMs: 100 };
    const [one, other] = [await startN1(limits), await startN1(limits)];
    one.node.setPeers([{ id: 'n1', address: other.address, incarnation: 'a' }]);
    await eventually(() => expect(one.handler.peerState).toHaveBeenCalledTimes(1));
    let turns = 0;
    const clock = setInterval(() => turns++, 5);
    onTestFinished(() => clearInterval(clock));
    await eventually(() => expect(turns).toBeGreaterThan(30));
    expect(one.handler.peerState.mock.calls).toEqual([['n1', up]]);
    expect(other.handler.disconnected).not.toHaveBeenCalled();
  });

  test('that does not read its messages loses some, which is reported and counted, and receives the others whole', async () => {
    const { node, handler } = await startN1({ maxBufferedBytes: 4 * 1024 * 1024 });
    const { address, lanes } = await serveAsN2();
    node.setPeers([{ id: 'n2', address, incarnation: 'b' }]);
    await eventually(() => expect(handler.peerState).toHaveBeenCalledWith('n2', up));
    const peer = lanes.get('bulk')!.pause();
    const message = appendOf(1024 * 1024);
    await eventually(() => {
      node.send('n2', message);
      expect(node.counters.dropped).toBeGreaterThan(3);
    });
    expect(handler.peerState).toHaveBeenLastCalledWith('n2', {
      ...up,
      error: 'the send buffer of the bulk lane is full (4194304 bytes): messages are dropped',
    });

    const parser = new FrameParser(2 * 1024 * 1024);
    const payloads: Buffer[] = [];
    peer.on('data', (chunk: Buffer) => payloads.push(...payloadsOf(chunk, parser)));
    peer.resume();
    await eventually(() => expect(handler.peerState).toHaveBeenLastCalledWith('n2', up));
    node.send('n2', appendOf(7));
    const last = messageFrame(appendOf(7)).subarray(8);
    await eventually(() => expect(payloads.at(-1)?.equals(last)).toBe(true));
  });

  test('stays connected when a message for it is too large to be sent', async () => {
    const { node, handler } = await startN1();
    const other = await startN1();
    node.setPeers([{ id: 'n1', address: other.address, incarnation: 'a' }]);
    await eventually(() => expect(handler.peerState).toHaveBeenCalledTimes(1));
    node.send('n1', appendOf(16 * 1024 * 1024));
    node.send('n1', heartbeat);
    await eventually(() => expect(other.handler.received).toHaveBeenCalledTimes(1));
    expect(node.counters.dropped).toBe(1);
    expect(handler.peerState).toHaveBeenLastCalledWith('n1', {
      ...up,
      error: expect.stringContaining('append-request dropped: ') as string,
    });
  });
});
