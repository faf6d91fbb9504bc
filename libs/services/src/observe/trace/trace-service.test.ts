import { encodeCommand, KvStateMachine } from '@quorate/kv';
import { expect, it } from 'vitest';
import { TraceService } from './trace-service.js';

it('the entries that a node replays after its start have no effects, and the next entry has', () => {
  const store = new KvStateMachine();
  const marks = { last: 2, lastTerm: 1, durable: 2, commit: 0, applied: 0 };
  const node = {
    get marks() {
      return { ...marks };
    },
    log: { runs: () => [] },
    traffic: new Map(),
    tap: () => () => undefined,
  };
  let actionRan: ((action: string) => void) | null = null;
  const states = { watchActions: (watcher: typeof actionRan) => void (actionRan = watcher) };
  const reader = new TraceService(node as never, 'run', { store, states }).open();
  const apply = (key: string) => {
    const data = encodeCommand({ type: 'set', key, value: Buffer.from('v') });
    store.apply({ index: marks.applied + 1, term: 1, data });
    actionRan?.(key);
    marks.applied += 1;
  };

  for (const key of ['oldest', 'old', 'new']) apply(key);

  const names = { first: ['new'], more: 0 };
  expect(reader.next(Infinity)?.records.at(-1)).toMatchObject({
    effects: [{ type: 'set', names }],
    actions: names,
  });
});
