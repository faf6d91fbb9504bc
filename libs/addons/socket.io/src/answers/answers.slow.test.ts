import { randomBytes } from 'node:crypto';
import { type Client, QuorateError } from '@quorate/client';
import { eventually } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, gate } from '@quorate/test-kit/promises';
import { expect, it, vi } from 'vitest';
import { Browser, holdWrites, startReplica, untilAllJoined } from '../test/servers.js';

const newClient = oneNode();
const answers = 'topics/socket.io/v1/answers/';
interface Pause {
  until?: Promise<void>;
}
type Answer = (value: unknown) => void;

async function twoReplicas(prepareAsker?: (db: Client) => void) {
  const parent = newClient();
  const [first, second] = [parent.withPrefix('app/'), parent.withPrefix('app/')];
  prepareAsker?.(first);
  const [a, b] = [await startReplica(first), await startReplica(second)];
  await untilAllJoined([a, b]);
  return { a, b };
}

/** Lets the client's watches for this prefix stand still while `pause.until` is pending. */
function pauseWatch(db: Client, prefix: string, pause: Pause): void {
  const watch = db.watch.bind(db);
  vi.spyOn(db, 'watch').mockImplementation(async function* (watched, options) {
    for await (const event of watch(watched, options)) {
      if (JSON.stringify(watched).includes(prefix)) await pause.until;
      yield event;
    }
  });
}

it('answers are not stored in the topic, and leave when they are read', async () => {
  const { a, b } = await twoReplicas();
  const secret = randomBytes(20).toString('hex');
  b.io.on('connection', (socket) => (socket.data = secret));
  b.io.on('ask', (answer: Answer) => answer(secret));
  (await Browser.at(b)).socket.on('ask', (answer: Answer) => answer(secret));
  expect(await a.io.fetchSockets()).toMatchObject([{ data: secret }]);
  expect(await a.io.serverSideEmitWithAck('ask')).toEqual([secret]);
  expect(await a.io.timeout(30_000).emitWithAck('ask')).toEqual([secret]);
  await eventually(async () => expect(await a.db.count(answers)).toBe(0));
  expect(JSON.stringify(await all(a.db.list('topics/')))).not.toContain(secret);
});

it('an answer arrives after the events that its server has sent before it', async () => {
  const pause: Pause = {};
  const { a, b } = await twoReplicas((db) => pauseWatch(db, 'messages/', pause));
  const seen: unknown[] = [];
  a.io.on('event', () => seen.push('event'));
  const asked = new Promise<Answer>((resolve) => b.io.on('ask', resolve));
  const answered = a.io.serverSideEmitWithAck('ask').then((values) => seen.push(values));
  const answer = await asked;
  const reading = gate();
  pause.until = reading.opened;
  const release = holdWrites(b.db);
  const removals = vi.spyOn(a.db, 'remove');
  b.io.serverSideEmit('event');
  answer('answer');
  await b.db.set('barrier', '');
  await b.db.set('barrier', '');
  expect(removals).not.toHaveBeenCalled();
  release();
  await eventually(() => expect(removals).toHaveBeenCalled());
  await b.db.set('barrier', '');
  reading.open();
  await answered;
  expect(seen).toEqual(['event', ['answer']]);
});

it('the last answer of a server that closes arrives', async () => {
  const { a, b } = await twoReplicas();
  b.io.on('stop', (answer: Answer) => {
    answer('stopping');
    void b.io.close();
  });
  expect(await a.io.serverSideEmitWithAck('stop')).toEqual(['stopping']);
});

it('an acknowledgement that is stored twice after an unknown outcome counts once', async () => {
  const { a, b } = await twoReplicas();
  const { socket } = await Browser.at(b);
  const asked = new Promise<Answer>((resolve) => socket.on('ask', resolve));
  const txn = b.db.txn.bind(b.db);
  const writes = vi.spyOn(b.db, 'txn').mockImplementationOnce(async (...args) => {
    await txn(...args);
    throw new QuorateError('timeout', 'No answer.', { outcome: 'unknown' });
  });
  const values = a.io.timeout(20_000).emitWithAck('ask');
  await eventually(() => expect(writes).toHaveBeenCalledTimes(2));
  (await asked)(1);
  expect(await values).toEqual([1]);
});

it('a server that does not read gets only a few keys of an answer, and the rest when it reads again', async () => {
  const pause: Pause = {};
  const { a, b } = await twoReplicas((db) => pauseWatch(db, 'answers/', pause));
  const bytes = randomBytes(2 ** 21);
  b.io.on('connection', (socket) => (socket.data = bytes));
  await Browser.at(b);
  const reading = gate();
  pause.until = reading.opened;
  const writes = vi.spyOn(b.db, 'txn');
  const fetched = a.io.timeout(60_000).fetchSockets();
  await eventually(() => expect(writes.mock.calls.length).toBeGreaterThan(6));
  expect(await a.db.count(answers)).toBe(4);
  reading.open();
  expect(bytes.equals((await fetched)[0]!.data as Buffer)).toBe(true);
});

it.each([
  ['would share its key', 60_000],
  ['waits behind it', 400_000],
])('an answer that a proxy finds too large does not fail an answer that %s', async (_, size) => {
  const { a, b } = await twoReplicas();
  const txn = b.db.txn.bind(b.db);
  vi.spyOn(b.db, 'txn').mockImplementation((...args) => {
    if (JSON.stringify(args[0]).length < 50_000) return txn(...args);
    return Promise.reject(new QuorateError('payload-too-large', 'A proxy.', { status: 413 }));
  });
  const asked = ['large', 'small'].map(
    (name) => new Promise<Answer>((resolve) => b.io.on(name, resolve)),
  );
  a.io.serverSideEmit('large', () => undefined);
  const small = a.io.serverSideEmitWithAck('small');
  const [answerLarge, answerSmall] = await Promise.all(asked);
  answerLarge!(randomBytes(size));
  answerSmall!(1);
  expect(await small).toEqual([1]);
  expect(b.errors).toMatchObject([{ code: 'payload-too-large' }]);
});
