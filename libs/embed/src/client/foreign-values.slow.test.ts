import { setImmediate as nextTurn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { until } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { embed } from '../index.js';

it('writes text and bytes if a Buffer is no instance of the global Uint8Array, as under jsdom', async () => {
  vi.stubGlobal('Uint8Array', runInNewContext('Uint8Array'));
  onTestFinished(() => void vi.unstubAllGlobals());
  await using app = await embed({ inMemory: true });
  const value = Buffer.from([255, 1]);
  await app.db.set('text', 'a');
  await app.db.set('bytes', value);
  await app.db.txn({ if: [{ key: 'bytes', value }], then: [{ type: 'set', key: 'copy', value }] });
  expect([await app.db.get('text'), ...(await app.db.getBytes('copy'))!]).toEqual(['a', 255, 1]);
});

it('ends a lock and a watch when the signal of a polyfill aborts', async () => {
  await using app = await embed({ inMemory: true });
  const signal = new EventTarget() as AbortSignal;
  await using lock = await app.db.acquire('a', { signal });
  const events = app.db.watch({ key: 'a' }, { signal });
  await events.next();
  signal.dispatchEvent(new Event('abort'));
  expect([lock.signal.aborted, (await events.next()).done]).toEqual([true, true]);
});

it("aborts a lock's handle at a deadline that nothing else refers to", async () => {
  setFlagsFromString('--expose-gc');
  const collectGarbage = runInNewContext('gc') as () => void;
  await using app = await embed({ inMemory: true });
  await app.db.lock('warm', () => app.db.get('a'));
  const open = async () => {
    const signal = AbortSignal.timeout(5000);
    const lock = await app.db.acquire('a', { signal });
    // Node.js stops holding a timeout signal when its last listener is removed.
    await app.db.get('a', { signal });
    return lock;
  };
  await using lock = await open();
  await nextTurn();
  collectGarbage();
  await until('the deadline', () => lock.signal.aborted);
  expect(lock.signal.reason).toMatchObject({ name: 'TimeoutError' });
});
