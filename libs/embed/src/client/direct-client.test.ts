import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openNode } from './test/own-nodes.js';

describe('the client in the process', () => {
  it('serves keys, transactions, locks and watches while the timers are real', async () => {
    const { db } = await openNode();
    const events = db.watch('a');
    expect((await events.next()).value).toMatchObject({ type: 'reset' });
    expect(await db.lock('l', ({ fence }) => db.increment('a', { fence }))).toBe(1);
    expect((await events.next()).value).toMatchObject({ type: 'change' });
    const { body, bytes } = await db.backup();
    expect((await new Response(body).arrayBuffer()).byteLength).toBe(bytes);
    await db.close();
  });

  it('serves keys, transactions and locks while the timers are fake', async () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const { db } = await openNode();
    await db.set('a', '1', { ttlMs: 60_000 });
    expect(await db.lock('l', () => db.increment('a'))).toBe(2);
    expect(await db.get('a')).toBe('2');
    expect(await db.count()).toBe(1);
    expect(await db.removePrefix('a')).toEqual({ removed: 1 });
    await db.close();
  });
});
