import { EventEmitter } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { process } from '../../test/fixtures.js';
import { useBackend } from '../api/backend.js';
import { realBackend } from '../api/real-backend.js';
import { ClusterListener } from './cluster-listener.js';

/** Records what the page sends, also while it is not connected. */
class FakeSocket {
  readonly server = new EventEmitter();
  readonly sent: [name: string, message: unknown][] = [];
  readonly connect = vi.fn();
  readonly close = vi.fn();
  readonly on = this.server.on.bind(this.server);

  emit(name: string, message: unknown): void {
    this.sent.push([name, message]);
  }
}

/** A page whose sockets to n1 and n2 are still connecting. */
function openPage() {
  const sockets: FakeSocket[] = [];
  useBackend({
    ...realBackend,
    fetch: () => new Promise(() => undefined),
    socket() {
      sockets.push(new FakeSocket());
      return sockets.at(-1)!;
    },
  });
  const callbacks = { changed: vi.fn(), notice: vi.fn(), skew: vi.fn(), startedOver: vi.fn() };
  const listener = new ClusterListener(location, callbacks);
  onTestFinished(() => {
    listener.stop();
    useBackend(realBackend);
  });
  listener.start();
  sockets[0]!.server.emit('connect');
  sockets[0]!.server.emit('processes', { processes: [process('n1'), process('n2')] });
  const subscriber = { prefix: 'a/', onRequested: vi.fn(), onKeys: vi.fn() };
  return { listener, subscriber, n1: () => sockets.at(-2)!, n2: () => sockets.at(-1)! };
}

const opening = [
  ['resume', expect.anything()],
  ['trace', true],
];
const subscribing = [...opening, ['keys', 'a/']];

test('the page subscribes to keys after `resume`, at each connection', () => {
  const { listener, subscriber, n1 } = openPage();
  for (const count of [1, 2]) {
    listener.subscribeToKeys('n1', subscriber);
    n1().server.emit('connect');
    expect(n1().sent.splice(0)).toEqual(subscribing);
    expect(subscriber.onRequested).toHaveBeenCalledTimes(count);
    n1().server.emit('disconnect', 'transport close');
  }
});

test('a subscription continues on a socket that replaces the previous one', () => {
  const { listener, subscriber, n1 } = openPage();
  listener.subscribeToKeys('n1', subscriber);
  const previous = n1();
  listener.stop();
  listener.start();
  n1().server.emit('connect');
  expect([previous.sent, n1().sent]).toEqual([[], subscribing]);
});

test('a subscriber receives the changes of its own node, until it unsubscribes', () => {
  const { listener, subscriber, n1, n2 } = openPage();
  const report = (index: number, { server }: FakeSocket) =>
    server.emit('keys', { index, changes: null });
  for (const { server } of [n1(), n2()]) server.emit('connect');
  const unsubscribe = listener.subscribeToKeys('n1', subscriber);
  report(1, n1());
  report(2, n2());
  unsubscribe();
  report(3, n1());
  expect(subscriber.onKeys.mock.calls).toEqual([[{ index: 1, changes: null }]]);
  expect([n1().sent, n2().sent]).toEqual([[...subscribing, ['keys', null]], opening]);
});

test('ending a replaced subscription does not end the new one', () => {
  const { listener, subscriber, n1 } = openPage();
  const unsubscribe = listener.subscribeToKeys('n1', { ...subscriber, prefix: 'old/' });
  listener.subscribeToKeys('n1', subscriber);
  unsubscribe();
  n1().server.emit('connect');
  expect(n1().sent).toEqual(subscribing);
});
