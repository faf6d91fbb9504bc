import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Received } from '../transport/transport.js';
import { hasApplied, TestCluster, type TestNode, until, untilEvent, word } from './test/cluster.js';
import type { Marks, Tap } from '../driver/observability/tap.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

/** Records all callbacks, and gives each sent message a trace id. */
class RecordingTap implements Tap {
  restsUntil = 0;
  readonly sentTo: { to: string; type: string; id: number }[] = [];
  readonly got: Received[] = [];
  readonly losses: string[] = [];
  readonly marks: Marks[] = [];

  constructor(private readonly node: { readonly marks: Marks }) {}

  sent(to: string, { type }: { readonly type: string }): number {
    const id = this.sentTo.length + 1;
    this.sentTo.push({ to, type, id });
    return id;
  }

  received(received: Received): void {
    this.got.push(received);
  }

  lost({ peer, reason }: { readonly peer: string; readonly reason: string }): void {
    this.losses.push(`${peer}: ${reason}`);
  }

  changed(): void {
    this.marks.push(this.node.marks);
  }
}

function listen({ node }: TestNode): RecordingTap {
  const tap = new RecordingTap(node);
  node.tap(tap);
  return tap;
}

describe('a tap', () => {
  it('a message has the same trace id for the taps of the sender and the receiver', async () => {
    const [n1, n2] = await cluster.form(2);
    const [one, other] = [listen(n1), listen(n2!)];
    const { index } = await n1.node.propose(word('a'));
    await until(n2!, hasApplied(index));
    const appends = one.sentTo.filter(({ type }) => type === 'append-request');
    // A message that was sent before the tap was opened has no trace id.
    const came = other.got.filter(
      ({ message, traceId }) => message.type === 'append-request' && traceId !== undefined,
    );
    expect(came.length).toBeGreaterThan(0);
    expect(came.map(({ from, traceId }) => [from, traceId])).toEqual(
      appends.slice(0, came.length).map(({ id }) => ['n1', id]),
    );
  });

  it('a tap is called after each change of the log, and can read the progress of the node', async () => {
    const [n1] = await cluster.form(1);
    const tap = listen(n1);
    const { index, term } = await n1.node.propose(word('a'));
    await until(n1, ({ durableIndex }) => durableIndex === index);
    expect(tap.marks[0]).toMatchObject({ last: index, commit: index - 1 });
    expect(tap.marks.at(-1)).toEqual({
      last: index,
      lastTerm: term,
      durable: index,
      commit: index,
      applied: index,
    });
  });

  it('until `restsUntil`, a tap only gets rare messages, sent responses and messages with a trace id', async () => {
    const [n1, n2] = await cluster.form(2);
    const other = listen(n2!);
    other.restsUntil = Infinity;
    const first = await n1.node.propose(word('a'));
    await until(n2!, hasApplied(first.index));
    expect(other.got).toEqual([]);
    expect(other.marks).toEqual([]);
    expect(other.sentTo.map(({ type }) => type)).toContain('append-response');

    const one = listen(n1);
    const second = await n1.node.propose(word('b'));
    await until(n2!, hasApplied(second.index));
    expect(other.got.map(({ traceId }) => traceId)).toContain(1);
    const { length } = one.sentTo;
    one.restsUntil = Infinity;
    const third = await n1.node.propose(word('c'));
    await until(n2!, hasApplied(third.index));
    expect(one.sentTo).toHaveLength(length);
  });

  it('a tap gets messages that could not be sent, with the reason', async () => {
    const [n1, n2] = await cluster.form(2);
    const tap = listen(n1);
    await n2!.node.close();
    await n1.node.propose(word('a'), { timeoutMs: 200 }).catch(() => undefined);
    expect(tap.losses).toContain('n2: not connected');
  });

  it('a node accepts another tap only after the first one was removed', async () => {
    const [n1] = await cluster.form(1);
    const tap = new RecordingTap(n1.node);
    const remove = n1.node.tap(tap);
    expect(() => n1.node.tap(new RecordingTap(n1.node))).toThrow(
      expect.objectContaining({ code: 'invalid-argument' }),
    );
    remove();
    await n1.node.propose(word('a'));
    expect(tap.marks).toEqual([]);
    n1.node.tap(new RecordingTap(n1.node));
  });

  it('a tap that throws is removed, and the node continues', async () => {
    const [n1] = await cluster.form(1);
    const tap = new RecordingTap(n1.node);
    const changed = vi.spyOn(tap, 'changed').mockImplementation(() => {
      throw new Error('out of space');
    });
    n1.node.tap(tap);
    await n1.node.propose(word('a'));
    await n1.node.propose(word('b'));
    expect(await untilEvent(n1, 'tap-failed')).toMatchObject({ error: 'out of space' });
    expect(changed).toHaveBeenCalledTimes(1);
  });
});
