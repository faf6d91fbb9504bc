import assert from 'node:assert/strict';
import type { LogWrite } from '../core/effects.js';
import { EntryBatch } from '../core/entry-batch.js';
import type { Entries, Entry } from '../core/entry.js';
import { sha256 } from '../platform.js';
import type { LogStore, StoredState } from '../storage/log-store.js';
import { everyByte, highIndex, type SuiteCase, rejects } from './suite.js';
import { entryOf, logWrite } from './writes.js';

/**
 * Creates an empty volume. The returned function makes a new store on that volume each time it is called. While
 * one store has the volume open, `open` of the others must reject.
 */
export type BlankLog = () => Promise<() => LogStore>;

const first = { term: 1, votedFor: 'n1' };

/** Tests everything that a node relies on in a log store, except for its behaviour after a crash or disk corruption. */
export const logStoreSuite: readonly SuiteCase<BlankLog>[] = [
  {
    name: 'is empty at first: no cluster, no term, no vote, no entry',
    run: async (blank) => {
      const { identity, entries, ...rest } = await stateOf((await blank())());
      assert.equal(identity.nodeId, 'n1');
      assert.equal(identity.clusterId, null);
      assert.ok(identity.incarnation.length > 0, 'expected a non-empty incarnation');
      assert.deepEqual(rest, {
        hardState: { term: 0, votedFor: null },
        base: { index: 0, term: 0 },
        commitIndex: 0,
      });
      assert.equal(entries.length, 0);
    },
  },
  {
    name: 'keeps its incarnation, and each volume has a different one',
    run: async (blank) => {
      const volume = await blank();
      const { identity } = await stateOf(volume());
      assert.deepEqual((await stateOf(volume())).identity, identity);
      const other = await stateOf((await blank())());
      assert.notEqual(other.identity.incarnation, identity.incarnation);
    },
  },
  {
    name: 'returns the latest notes when it is opened again, if it stores notes',
    run: async (blank) => {
      const volume = await blank();
      const claimants = [{ nodeId: 'n2', clusterId: 'c2', address: 'n2:1' }];
      const notes = { rollback: { term: 3, index: 7 }, claimants };
      await withLog(volume(), async (log) => {
        await log.writeNotes?.({ rollback: null, claimants });
        await log.writeNotes?.(notes);
      });
      const log = volume();
      assert.deepEqual((await stateOf(log)).notes, 'writeNotes' in log ? notes : undefined);
    },
  },
  {
    name: 'returns all that was written when it is opened again',
    run: async (blank) => {
      const volume = await blank();
      const entries = [
        entryOf(1, 1, '', 'noop'),
        entryOf(2, 1, '{}', 'configuration'),
        entryOf(3, 2, 'a\0b'),
      ];
      await withLog(volume(), async (log) => {
        await log.write([writeOf({ hardState: first, entries: entries.slice(0, 2) })]);
        const hardState = { term: 2, votedFor: null };
        await log.write([writeOf({ hardState, commit: 2, entries: entries.slice(2) })]);
      });
      const state = await stateOf(volume());
      assert.deepEqual(state.hardState, { term: 2, votedFor: null });
      assert.deepEqual({ commitIndex: state.commitIndex }, { commitIndex: 2 });
      assert.deepEqual(plain(state.entries), plain(entries));
    },
  },
  {
    name: 'keeps term, vote and commit index when only entries are written',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await log.write([writeOf({ hardState: first, entries: [entryOf(1, 1, '')] })]);
        await log.write([writeOf({ commit: 1, entries: [entryOf(2, 1, '')] })]);
        await log.write([writeOf({ commit: 1, entries: [entryOf(3, 1, '')] })]);
      });
      const { hardState, commitIndex } = await stateOf(volume());
      assert.deepEqual({ hardState, commitIndex }, { hardState: first, commitIndex: 1 });
    },
  },
  {
    name: "keeps a batch's last vote, also if its write has no entries and no new term",
    run: async (blank) => {
      const volume = await blank();
      const votes = [null, 'n1'].map((votedFor) => writeOf({ hardState: { term: 1, votedFor } }));
      await withLog(volume(), (log) => log.write([...votes, writeOf({ entries: [large(1)] })]));
      assert.deepEqual((await stateOf(volume())).hardState, first);
    },
  },
  {
    name: 'keeps binary data, session entries, and indexes above 32 bits',
    run: async (blank) => {
      const volume = await blank();
      const base = { index: highIndex, term: 1 };
      const entries = [{ ...entryOf(highIndex + 1, 1, '', 'session'), data: everyByte }];
      await withLog(volume(), (log) => log.write([writeOf({ base, commit: highIndex, entries })]));
      const state = await stateOf(volume());
      assert.deepEqual([state.base, state.commitIndex], [base, highIndex]);
      assert.deepEqual(plain(state.entries), plain(entries));
    },
  },
  {
    name: 'accepts concurrent writes when takesBeside allows them, and completes them in order',
    run: async (blank) => {
      const volume = await blank();
      const ended: number[] = [];
      const entries = Array.from({ length: 12 }, (_, at) =>
        entryOf(at + 1, 1, 'x'.repeat(100_000)),
      );
      await withLog(volume(), async (log) => {
        const inFlight: Promise<unknown>[] = [];
        for (const entry of entries) {
          if (!log.takesBeside(entry.data.length)) await Promise.all(inFlight);
          const write = log.write([writeOf({ entries: [entry] })]);
          inFlight.push(write.then(() => ended.push(entry.index)));
        }
        await Promise.all(inFlight);
      });
      assert.deepEqual(ended, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
      assert.deepEqual(plain((await stateOf(volume())).entries), plain(entries));
    },
  },
  {
    name: 'replaces an entry that is written again, and removes all entries after it',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        const old = [1, 2, 3, 4].map((index) => entryOf(index, 1, `old ${index}`));
        await log.write([writeOf({ entries: old })]);
        await log.write([writeOf({ entries: [entryOf(2, 2, 'new')] })]);
      });
      const { entries } = await stateOf(volume());
      assert.deepEqual(plain(entries), plain([entryOf(1, 1, 'old 1'), entryOf(2, 2, 'new')]));
    },
  },
  {
    name: 'refuses entries that leave a gap, and writes none of them',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        const gap = [entryOf(1, 1, ''), entryOf(3, 1, '')];
        await assert.rejects(
          log.write([writeOf({ hardState: first, entries: gap })]),
          'expected a write of the entries 1 and 3 to be rejected',
        );
        await log.write([writeOf({ entries: [entryOf(1, 1, 'good')] })]);
      });
      const state = await stateOf(volume());
      assert.equal(state.hardState.term, 0, 'expected a rejected write to leave the term at 0');
      assert.deepEqual(plain(state.entries), plain([entryOf(1, 1, 'good')]));
    },
  },
  {
    name: 'replaces all entries by a new base, and continues after it',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await log.write([writeOf({ entries: [entryOf(1, 1, 'a'), entryOf(2, 1, 'b')] })]);
        const base = { index: 10, term: 3 };
        await log.write([writeOf({ base, commit: 10, entries: [entryOf(11, 4, 'c')] })]);
        await assert.rejects(log.write([writeOf({ entries: [entryOf(13, 4, 'gap')] })]));
        await log.write([writeOf({ commit: 10, entries: [entryOf(12, 4, 'd')] })]);
      });
      const { base, commitIndex, entries } = await stateOf(volume());
      assert.deepEqual({ base, commitIndex }, { base: { index: 10, term: 3 }, commitIndex: 10 });
      assert.deepEqual(plain(entries), plain([entryOf(11, 4, 'c'), entryOf(12, 4, 'd')]));
    },
  },
  {
    name: 'discards the entries above a new base too, also if its write has no entries',
    run: async (blank) => {
      const volume = await blank();
      const base = { index: 2, term: 7 };
      await withLog(volume(), (log) => log.write([writeOf({ entries: largeRange(1, 4) })]));
      await withLog(volume(), (log) => log.write([writeOf({ base, commit: 2 })]));
      const state = await stateOf(volume());
      assert.deepEqual([state.base, plain(state.entries)], [base, []]);
    },
  },
  {
    name: 'discards no entry above the compacted index, and reports the base that remains',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), (log) => fill(log, 60));
      await withLog(volume(), (log) => log.compact(40));
      await withLog(volume(), async (log) => {
        await log.compact(20);
        await log.write([writeOf({ commit: 60, entries: [large(61)] })]);
      });
      checkHolds(await stateOf(volume()), { compacted: 40, last: 61 });
    },
  },
  {
    name: 'compacts while entries are written',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await fill(log, 40);
        const compactions = [log.compact(10), log.compact(30), log.compact(20)];
        await Promise.all([...compactions, fill(log, 60, 41)]);
      });
      checkHolds(await stateOf(volume()), { compacted: 30, last: 60 });
    },
  },
  {
    name: 'keeps term, vote and commit index when the entries written with them are compacted',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await log.write([writeOf({ hardState: first, entries: [large(1)] })]);
        for (let index = 2; index <= 60; index += 1) {
          await log.write([writeOf({ commit: 1, entries: [large(index)] })]);
        }
        await log.write([writeOf({ commit: 60, entries: [large(61)] })]);
        await log.compact(60);
      });
      const { hardState, commitIndex } = await stateOf(volume());
      assert.deepEqual({ hardState, commitIndex }, { hardState: first, commitIndex: 60 });
    },
  },
  {
    name: 'keeps its cluster id, and refuses a different one when it has entries',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await log.adopt('c1');
        await log.adopt('c1');
        await fill(log, 1);
        await rejects(log.adopt('c2'), 'foreign', /cluster c1.*cluster c2/);
      });
      assert.equal((await stateOf(volume())).identity.clusterId, 'c1');
    },
  },
  {
    name: 'refuses to open for another node, and names both nodes',
    run: async (blank) => {
      const volume = await blank();
      await stateOf(volume());
      await rejects(volume().open('n2'), 'foreign', /n1.*n2/);
      assert.equal((await stateOf(volume())).identity.nodeId, 'n1');
    },
  },
  {
    name: 'can be open only once at a time, and can be opened again after it was closed',
    run: async (blank) => {
      const volume = await blank();
      const log = volume();
      await log.open('n1');
      await rejects(volume().open('n1'), 'in-use');
      await log.close();
      await log.close();
      await stateOf(log);
      await stateOf(volume());
    },
  },
  {
    name: 'reads the entries from any index on, also after it is opened again, if it reads entries',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await fill(log, 40);
        await checkReads(log, largeRange(1, 40));
      });
      await withLog(volume(), (log) => checkReads(log, largeRange(1, 40)));
    },
  },
  {
    name: 'never reads an entry that was replaced, if it reads entries',
    run: async (blank) => {
      await withLog((await blank())(), async (log) => {
        const [lost, kept] = [entryOf(21, 50, 'lost'), entryOf(20, 60, 'kept')];
        await fill(log, 40);
        await log.write([writeOf({ entries: [lost] }), writeOf({ entries: [kept] })]);
        await checkReads(log, [...largeRange(1, 19), kept]);
        const next = entryOf(11, 70, 'after a snapshot');
        await log.write([writeOf({ base: { index: 10, term: 70 }, entries: [next] })]);
        await checkReads(log, [next]);
        if (log.readEntries !== undefined) await rejects(log.readEntries(10, 1), 'failed');
      });
    },
  },
  {
    name: 'reads the compacted entries that it was asked to keep, also during writes, if it reads entries',
    run: async (blank) => {
      const volume = await blank();
      await withLog(volume(), async (log) => {
        await fill(log, 60);
        await log.compact(55, 5);
        await Promise.all([log.readEntries?.(6, 1), fill(log, 100, 61)]);
        await checkReads(log, largeRange(6, 100));
        await log.compact(90, 50);
        await checkReads(log, largeRange(51, 100));
      });
      checkHolds(await stateOf(volume()), { compacted: 90, last: 100 });
    },
  },
  {
    name: 'refuses all calls before it is opened and after it is closed',
    run: async (blank) => {
      const log = (await blank())();
      await rejects(log.write([]), 'failed', /is not open/);
      await stateOf(log);
      await rejects(log.adopt('c1'), 'failed', /is not open/);
      await rejects(log.compact(1), 'failed', /is not open/);
    },
  },
];

/** As in a node's writes, the entries are not an array. */
function writeOf(parts: Partial<LogWrite>): LogWrite {
  return logWrite({ ...parts, entries: EntryBatch.of(parts.entries ?? []) });
}

async function withLog(log: LogStore, act: (log: LogStore) => Promise<void>): Promise<void> {
  await log.open('n1');
  await act(log);
  await log.close();
}

async function stateOf(log: LogStore): Promise<StoredState> {
  const state = await log.open('n1');
  await log.close();
  return state;
}

/** Large enough that the log needs several files, so that some can be removed. */
function large(index: number): Entry {
  return entryOf(index, index, `${index} `.padEnd(1024, '-'));
}

function largeRange(from: number, to: number): readonly Entry[] {
  return Array.from({ length: to - from + 1 }, (_, n) => large(from + n));
}

/** @param expected the end of the log */
async function checkReads(log: LogStore, expected: readonly Entry[]): Promise<void> {
  if (log.readEntries === undefined) return;
  for (const [position, { index }] of expected.entries()) {
    const entries = await log.readEntries(index, position % 2 === 0 ? 1 : 8192);
    const count = Math.max(1, entries.length);
    assert.deepEqual(plain(entries), plain(expected.slice(position, position + count)));
  }
  await rejects(log.readEntries((expected.at(-1)?.index ?? 0) + 1, 1), 'failed');
}

async function fill(log: LogStore, last: number, from = 1): Promise<void> {
  for (let index = from; index <= last; index += 1) {
    await log.write([writeOf({ commit: index - 1, entries: [large(index)] })]);
  }
}

function checkHolds(state: StoredState, { compacted, last }: { compacted: number; last: number }) {
  const { base, entries } = state;
  assert.ok(
    base.index <= compacted,
    `entry ${base.index} was discarded, but only entries up to ${compacted} may be`,
  );
  assert.equal(base.term, base.index, `expected base.term ${base.index}, but got ${base.term}`);
  assert.deepEqual(plain(entries), plain(largeRange(base.index + 1, last)));
}

/** Entries in a form that is equal for every type of byte array, and short enough for a diff. */
function plain(entries: Entries) {
  return [...entries].map(({ data, ...rest }) => {
    assert.ok(ArrayBuffer.isView(data), `expected a Uint8Array as the data of entry ${rest.index}`);
    const text = Buffer.from(data).toString('latin1', 0, 32);
    return { ...rest, data: `${data.length} bytes: ${text}`, sha256: sha256(data).toString('hex') };
  });
}
