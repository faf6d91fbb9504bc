import { fc, test } from '@quorate/test-kit/properties';
import { expect, it, vi } from 'vitest';
import { OnceClaims } from './claims.js';
import { FifoMap } from './fifo-map.js';
import { Jobs } from './jobs.js';
import { LargeResults } from './kept-result.js';
import { KeyedResults } from './keyed-results.js';
import { sessionRules } from './session-rules.js';

const step = fc.tuple(fc.constantFrom('set', 'delete', 'move', 'evict', 'clear'), fc.nat(400));

test.prop([fc.array(step, { minLength: 20 })])(
  'a FIFO map evicts in the order of a plain Map',
  (steps) => {
    const plain = new Map(Array.from({ length: 600 }, (_, key) => [key, 0]));
    const fifo = new FifoMap(plain);
    for (const [kind, key] of steps) {
      for (const map of [plain, fifo]) {
        if (kind === 'clear' && key < 20) map.clear();
        if (kind === 'delete' || kind === 'move') map.delete(key);
        if (kind === 'set' || kind === 'move') map.set(key, key);
      }
      const count = kind === 'evict' ? key : 0;
      const evict = (map: Map<number, number>, entries: Iterable<[number, number]>) => {
        const seen = [];
        for (const entry of entries) {
          if (seen.push(entry) > count) break;
          map.delete(entry[0]);
        }
        return seen.join();
      };
      expect(evict(fifo, fifo.oldest())).toBe(evict(plain, plain));
    }
  },
);

it('full tables of keys, claims, jobs and results are not iterated for each eviction', () => {
  const rules = { ...sessionRules, maxKeys: 1000 };
  const [keys, claims, jobs, large] = [
    new KeyedResults(),
    new OnceClaims(),
    new Jobs(),
    new LargeResults(),
  ];
  const answer = { index: 1, term: 1, result: null };
  const add = (key: string) => {
    keys.keep({ key, since: 1, fingerprint: 0, answer }, large);
    if (keys.size > rules.maxKeys) keys.evict(large);
    keys.expire(0, large);
    claims.add({ key, claimant: 1, since: 0 });
    claims.forget(0, rules);
    jobs.addRun(key, 0, 0, rules);
    large.add({ owner: key, bytes: 1, answer });
    return [...large.takeBeyond(900)];
  };
  for (let key = 0; key < 1000; key++) add(`old ${key}`);

  const spies = [Map.prototype, Set.prototype].flatMap((type) =>
    ['keys', 'values', Symbol.iterator].map((name) => vi.spyOn(type, name as 'keys')),
  );
  for (let key = 0; key < 500; key++) add(`new ${key}`);
  const iterated = spies.flatMap(({ mock }) => mock.contexts as { size: number }[]);
  for (const spy of spies) spy.mockRestore();
  expect(iterated.filter(({ size }) => size > 500).length).toBeLessThan(50);
});
