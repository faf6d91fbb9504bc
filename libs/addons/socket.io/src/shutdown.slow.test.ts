import { embed } from '@quorate/embed';
import { eventually } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Browser, startReplica, untilAllJoined } from './test/servers.js';

async function twoReplicas() {
  const node = await embed({ inMemory: true });
  onTestFinished(() => node.close());
  const [leaving, staying] = await Promise.all([startReplica(node.db), startReplica(node.db)]);
  await untilAllJoined([leaving, staying]);
  return { ...leaving, far: await Browser.at(staying), leaving, staying };
}

it.each([1, 2])(
  'a disconnect handler that emits after each of %i writes disconnects no browser of another server',
  async (writes) => {
    const { io, db, errors, far, leaving, staying } = await twoReplicas();
    const names = ['left', 'offline'].slice(0, writes);
    async function onDisconnect() {
      for (const name of names) await db.set(name, '').then(() => io.emit(name));
    }
    io.on('connection', (socket) => socket.on('disconnect', () => void onDisconnect()));
    await Browser.at(leaving);
    await io.close();
    await far.gets(...names);
    await untilAllJoined([staying]);
    expect([far.socket.connected, ...errors, ...staying.errors]).toEqual([true]);
  },
);

it('an event that is emitted during the close, and is not stored in time, is reported and announced as lost', async () => {
  const { io, db, errors, far } = await twoReplicas();
  await eventually(() => db.setLimit('topics/', 200_000));
  io.emit('early');
  const closing = io.sockets.adapter.close();
  // The outbox has then taken the earlier messages for their own transaction.
  await Promise.resolve();
  io.emit('late', 'x'.repeat(300_000));
  await closing;
  expect(errors).toContainEqual(expect.objectContaining({ code: 'closed', outcome: 'unknown' }));
  await eventually(() => expect(far.socket.connected).toBe(false));
});

it('an idle server closes although an outage begins after its last message', async () => {
  const { db, staying, leaving } = await twoReplicas();
  const grant = vi.spyOn(db, 'lease');
  const idle = await startReplica(db);
  await untilAllJoined([staying, leaving, idle]);
  const lease = grant.mock.settledResults[0]!.value as AsyncDisposable;
  const revoke = vi.spyOn(lease, Symbol.asyncDispose).mockReturnValueOnce(new Promise(vi.fn()));
  await idle.io.close();
  expect(revoke).toHaveBeenCalledOnce();
});

it('an event that is emitted after the close is reported as lost', async () => {
  const { io, errors } = await twoReplicas();
  await io.close();
  io.emit('too late');
  await eventually(() =>
    expect(errors).toMatchObject([{ code: 'closed', outcome: 'not-applied' }]),
  );
});
