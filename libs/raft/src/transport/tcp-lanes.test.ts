import { Socket } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Message } from '../core/message.js';
import { eventually } from '../testing/eventually.js';
import { emptyFrame, frameOf, FrameParser, messageFrame } from './frame.js';
import {
  appendOf,
  closed,
  dialAsN2,
  heartbeat,
  n2,
  payloadsOf,
  serve,
  serveAsN2,
  startN1,
  welcomeAsN2,
  response,
} from './test/wire.js';

const up = { connected: true, error: null, protocol: 3 };
const append = appendOf(10);

function collect(socket: Socket): Buffer[] {
  const payloads: Buffer[] = [];
  const parser = new FrameParser(64 * 1024 * 1024);
  socket.on('data', (chunk: Buffer) => payloads.push(...payloadsOf(chunk, parser)));
  return payloads;
}

function payloadOf(message: Message): Buffer {
  return messageFrame(message).subarray(8);
}

async function connectedToN2() {
  const { node, handler } = await startN1();
  const { address, lanes } = await serveAsN2();
  node.setPeers([{ id: 'n2', address, incarnation: 'b' }]);
  await eventually(() => expect(handler.peerState).toHaveBeenCalledWith('n2', up));
  return { node, handler, address, lanes, peer: { id: 'n2', address, incarnation: 'b' } };
}

describe('the node that dials', () => {
  test('delivers a heartbeat while 30 MB of entries fill the bulk lane', async () => {
    const { node, handler, lanes } = await connectedToN2();
    lanes.get('bulk')!.pause();
    const control = collect(lanes.get('control')!);
    const entries = appendOf(1024 * 1024);
    for (let count = 0; count < 30; count++) node.send('n2', entries);
    node.send('n2', heartbeat);
    const messages = () => control.filter(({ length }) => length > 0);
    await eventually(() => expect(messages()).toEqual([payloadOf(heartbeat)]));
    expect(node.counters).toMatchObject({ messagesSent: 31, dropped: 0 });
    expect(handler.peerState).toHaveBeenLastCalledWith('n2', up);
  });

  test('sends all messages of one callback together, and before the next callback runs', async () => {
    const { node } = await connectedToN2();
    const uncork = vi.spyOn(Socket.prototype, 'uncork');
    onTestFinished(() => uncork.mockRestore());
    const sent = { withinCallback: 0, beforeTheNext: 0 };
    await new Promise(setImmediate);
    // Use callbacks of the event loop, because received messages are handled in them.
    await new Promise<void>((resolve) => {
      setImmediate(() => {
        uncork.mockClear();
        for (const message of [append, heartbeat, append]) node.send('n2', message);
        sent.withinCallback = uncork.mock.calls.length;
      });
      setImmediate(() => {
        sent.beforeTheNext = uncork.mock.calls.length;
        resolve();
      });
    });
    // One for each lane.
    expect(sent).toEqual({ withinCallback: 0, beforeTheNext: 2 });
  });

  test('sends a large message at once', async () => {
    const { node } = await connectedToN2();
    await new Promise(setImmediate);
    const uncork = vi.spyOn(Socket.prototype, 'uncork');
    onTestFinished(() => uncork.mockRestore());
    node.send('n2', appendOf(100_000));
    expect(uncork).toHaveBeenCalledOnce();
  });

  test('dials a closed bulk lane again, and keeps the control lane', async () => {
    const { handler, lanes } = await connectedToN2();
    const { bulk, control } = Object.fromEntries(lanes);
    lanes.delete('bulk');
    bulk!.destroy();
    await eventually(() => expect(lanes.has('bulk')).toBe(true));
    await eventually(() => expect(handler.peerState).toHaveBeenLastCalledWith('n2', up));
    expect(handler.peerState.mock.calls.map(([, { connected }]) => connected)).toEqual([
      true,
      false,
      true,
    ]);
    expect(lanes.get('control')).toBe(control);
    expect(control!.destroyed).toBe(false);
  });

  test('closes both lanes when the control lane closes, and dials both again', async () => {
    const { handler, lanes } = await connectedToN2();
    const { bulk, control } = Object.fromEntries(lanes);
    lanes.clear();
    control!.destroy();
    await closed(bulk!.resume());
    await eventually(() => expect(lanes.size).toBe(2));
    await eventually(() => expect(handler.peerState).toHaveBeenLastCalledWith('n2', up));
  });

  test('does not report a connection while only the control lane is open', async () => {
    const { node, handler } = await startN1();
    const hellos: string[] = [];
    const address = await serve((socket) => {
      socket.once('data', () => undefined);
      void (hellos.length === 0 ? welcomeAsN2(socket) : Promise.resolve());
      hellos.push('hello');
    });
    node.setPeers([{ id: 'n2', address, incarnation: 'b' }]);
    await eventually(() => expect(hellos).toHaveLength(2));
    expect(handler.peerState).not.toHaveBeenCalled();
  });
});

describe('the node that is dialled', () => {
  test('sends responses on the lane of the request', async () => {
    const { node, handler, address } = await startN1();
    const [control, bulk] = [await dialAsN2(address), await dialAsN2(address, 'bulk')];
    const [onControl, onBulk] = [collect(control), collect(bulk)];
    control.write(messageFrame(heartbeat));
    bulk.write(messageFrame(append));
    await eventually(() => expect(handler.received).toHaveBeenCalledTimes(2));
    const conflict = { rejectedIndex: 0, conflictIndex: 0, conflictTerm: 0 };
    const match = { type: 'append-response', term: 3, session: 1, match: 1, ...conflict } as const;
    node.send('n2', response);
    node.send('n2', match);
    await eventually(() => expect([...onControl, ...onBulk]).toHaveLength(2));
    expect([onControl, onBulk]).toEqual([[payloadOf(response)], [payloadOf(match)]]);
  });

  test('does not report a peer as disconnected when only its bulk lane closes, and accepts that lane again', async () => {
    const { handler, address } = await startN1();
    await dialAsN2(address);
    const bulk = await dialAsN2(address, 'bulk');
    bulk.destroy();
    const again = await dialAsN2(address, 'bulk');
    again.write(messageFrame(append));
    await eventually(() => expect(handler.received).toHaveBeenCalledTimes(1));
    expect([handler.disconnected, handler.refused].map(({ mock }) => mock.calls)).toEqual([[], []]);
  });

  test('closes only the bulk lane when that sends a broken frame, and reports and counts it', async () => {
    const { node, handler, address } = await startN1();
    const [control, bulk] = [await dialAsN2(address), await dialAsN2(address, 'bulk')];
    bulk.write(frameOf(Buffer.of(200)));
    await closed(bulk);
    await eventually(() =>
      expect(handler.refused).toHaveBeenCalledWith(
        expect.anything(),
        expect.stringContaining(
          'closed the bulk lane of n2: broken frame: unknown message type 200',
        ),
      ),
    );
    control.write(messageFrame(heartbeat));
    await eventually(() => expect(handler.received).toHaveBeenCalledTimes(1));
    expect(handler.disconnected).not.toHaveBeenCalled();
    expect(node.counters).toMatchObject({ brokenFrames: 1, refused: 1 });
  });

  test('reports a silent bulk lane while the control lane works', async () => {
    const { handler, address } = await startN1({ keepAliveMs: 100 });
    const control = await dialAsN2(address);
    control.on('data', () => control.write(emptyFrame)).resume();
    await dialAsN2(address, 'bulk');
    await eventually(() =>
      expect(handler.refused).toHaveBeenCalledWith(
        expect.anything(),
        expect.stringMatching(/^closed the bulk lane of n2: received nothing for 500 ms.*MTU/),
      ),
    );
    expect(handler.disconnected).not.toHaveBeenCalled();
  });

  test('does not blame the bulk lane if the whole peer is silent', async () => {
    const { handler, address } = await startN1({ keepAliveMs: 100 });
    const control = await dialAsN2(address);
    await dialAsN2(address, 'bulk');
    // So both lanes reach their limit at the same keep-alive, or the bulk lane does first.
    control.write(emptyFrame);
    await eventually(() => expect(handler.disconnected).toHaveBeenCalled());
    expect(handler.refused).not.toHaveBeenCalled();
  });

  test('reports a disconnected peer once when both of its lanes close', async () => {
    const { handler, address } = await startN1();
    const [control, bulk] = [await dialAsN2(address), await dialAsN2(address, 'bulk')];
    bulk.destroy();
    control.destroy();
    await eventually(() => expect(handler.disconnected).toHaveBeenCalledTimes(1));
    await closed(bulk);
    expect(handler.disconnected.mock.calls).toEqual([
      ['n2', 'the other side closed the connection'],
    ]);
  });

  test('closes the bulk lane when the control lane of the same peer closes', async () => {
    const { address } = await startN1();
    const [control, bulk] = [await dialAsN2(address), await dialAsN2(address, 'bulk')];
    control.destroy();
    await closed(bulk.resume());
  });

  test('refuses a bulk lane from a peer without a control lane', async () => {
    const { handler, address } = await startN1();
    await closed((await dialAsN2(address, 'bulk')).resume());
    const control = await dialAsN2(address);
    const other = { ...n2, incarnation: 'another' };
    await closed((await dialAsN2(address, 'bulk', other)).resume());
    expect(handler.disconnected).not.toHaveBeenCalled();
    control.destroy();
    await eventually(() => expect(handler.disconnected).toHaveBeenCalledTimes(1));
    await closed((await dialAsN2(address, 'bulk')).resume());
  });
});
