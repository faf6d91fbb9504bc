import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect } from 'vitest';
import { LogImage } from '../storage/log-image.js';
import { noConfiguration } from './configuration.js';
import type { LogWrite } from './effects.js';
import type { Entry } from './entry.js';
import { EntryBatch } from './entry-batch.js';
import { defaultElections, defaultLimits, defaultTiming } from './options.js';
import { RaftState } from './raft-state.js';
import { noBase } from './snapshot.js';

function state(entries: readonly Entry[] = [], { leaseReads = false } = {}): RaftState {
  return new RaftState({
    id: 'S1',
    incarnation: 'S1#1',
    hardState: { term: 1, votedFor: null },
    base: noBase,
    entries,
    commitIndex: 0,
    snapshot: null,
    timing: defaultTiming,
    elections: defaultElections,
    limits: defaultLimits,
    leaseReads,
    random: () => 0.5,
    now: 0,
  });
}

function entries(from: number, count: number, term: number): Entry[] {
  return Array.from({ length: count }, (_, i) => ({
    index: from + i,
    term,
    type: 'command' as const,
    data: new Uint8Array([term]),
  }));
}

describe('a change that would violate an invariant throws', () => {
  const snapshot = { index: 2, term: 1, configuration: noConfiguration, id: 's', bytes: 1 };

  test.each<[string, (raft: RaftState) => void]>([
    ['a node votes once in a term', (raft) => raft.setVote('S3')],
    ['the log has no gap', (raft) => raft.append(entries(5, 1, 1))],
    ['terms never fall in the log', (raft) => raft.append(entries(4, 1, 0))],
    ['no entry has a future term', (raft) => raft.append(entries(4, 1, 2))],
    ['a committed entry is never removed', (raft) => raft.truncate(2)],
    ['a snapshot replaces only an older state', (raft) => raft.beginAnew(snapshot)],
  ])('%s', (invariant, change) => {
    const raft = state(entries(1, 3, 1));
    raft.setVote('S2');
    raft.commitTo(2);
    expect(() => change(raft)).toThrow(`a Raft invariant is violated: ${invariant}`);
  });
});

describe('the durable index', () => {
  test('all entries that were read at the start are durable', () => {
    expect(state(entries(1, 3, 1)).disk.durableIndex).toBe(3);
  });

  test('entries are durable when their write has completed, not when it is started', () => {
    const raft = state();
    raft.append(entries(1, 2, 1));
    const { write } = raft.takeEffects();
    expect(raft.disk.durableIndex).toBe(0);
    raft.disk.persisted(write!.id);
    expect(raft.disk.durableIndex).toBe(2);
  });

  test('a completed write also completes all earlier ones', () => {
    const raft = state();
    raft.append(entries(1, 1, 1));
    raft.takeEffects();
    raft.append(entries(2, 1, 1));
    raft.disk.persisted(raft.takeEffects().write!.id);
    expect(raft.disk.durableIndex).toBe(2);
  });

  test('the completion of an unknown write is ignored', () => {
    const raft = state();
    raft.append(entries(1, 1, 1));
    raft.takeEffects();
    raft.disk.persisted(99);
    expect(raft.disk.durableIndex).toBe(0);
  });

  const configuration = { index: 0, members: [], outgoing: null };

  const steps = fc.array(
    fc.oneof(
      fc.record({ what: fc.constant('append' as const), n: fc.integer({ min: 1, max: 4 }) }),
      fc.record({ what: fc.constant('replace' as const), n: fc.nat({ max: 20 }) }),
      fc.record({ what: fc.constant('vote' as const), n: fc.constant(0) }),
      fc.record({ what: fc.constant('install' as const), n: fc.integer({ min: 1, max: 5 }) }),
      fc.record({ what: fc.constant('persist' as const), n: fc.integer({ min: 1, max: 3 }) }),
    ),
    { maxLength: 40 },
  );

  test.prop([steps])(
    'entries up to the durable index are on disk, and all entries are durable after all writes',
    (all) => {
      const raft = state();
      const disk = new LogImage();
      const writes: LogWrite[] = [];
      let term = 1;
      for (const { what, n } of [...all, { what: 'persist' as const, n: Infinity }]) {
        if (what === 'append') raft.append(entries(raft.log.lastIndex + 1, n, term));
        else if (what === 'vote') raft.setTerm(++term);
        else if (what === 'install') {
          const index = raft.log.lastIndex + n;
          raft.beginAnew({ index, term, configuration, id: `s${index}`, bytes: 1 });
        } else if (what === 'replace' && raft.log.firstIndex > 0) {
          // A leader of a later term replaces the end of the log in one step.
          const { base, firstIndex, lastIndex } = raft.log;
          const from = firstIndex + (n % (lastIndex - base.index));
          raft.setTerm(++term);
          raft.truncate(from);
          raft.append(entries(from, 1, term));
        }
        const { write } = raft.takeEffects();
        if (write !== null) writes.push(write);
        if (what === 'persist') {
          for (const done of writes.splice(0, n)) {
            disk.apply([done]);
            raft.disk.persisted(done.id);
          }
        }
        const { base } = raft.log;
        if (raft.disk.durableIndex >= base.index) expect(disk.base).toEqual(base);
        for (let index = base.index + 1; index <= raft.disk.durableIndex; index++) {
          const onDisk = disk.entries.at(index - base.index - 1);
          expect(onDisk, `entry ${index}`).toEqual(raft.log.entryAt(index));
        }
      }
      expect(raft.disk.durableIndex).toEqual(raft.log.lastIndex);
      expect(disk.base).toEqual(raft.log.base);
      expect([...disk.entries]).toEqual([
        ...raft.log.between(disk.base.index + 1, raft.log.lastIndex),
      ]);
    },
  );
});

describe('the write of a step', () => {
  test('term, vote and entries of a step are in one write', () => {
    const raft = state();
    raft.setTerm(2);
    raft.setVote('S2');
    raft.append(entries(1, 1, 2));
    expect(raft.takeEffects().write).toEqual({
      id: 1,
      hardState: { term: 2, votedFor: 'S2' },
      base: null,
      commit: 0,
      entries: EntryBatch.of(entries(1, 1, 2)),
    });
  });

  test('a step without changes writes nothing', () => {
    expect(state().takeEffects().write).toBeNull();
  });

  test('`sendWhenDurable` waits for the latest write unless that is already durable', () => {
    const raft = state();
    const message = { type: 'timeout-now', term: 1, lastIndex: 0 } as const;
    raft.sendWhenDurable('S2', message);
    expect(raft.takeEffects().messages).toEqual([{ to: 'S2', message, after: 0 }]);
    raft.setVote('S2');
    raft.sendWhenDurable('S2', message);
    const { write, messages } = raft.takeEffects();
    expect(messages).toEqual([{ to: 'S2', message, after: write!.id }]);
    raft.sendWhenDurable('S2', message);
    expect(raft.takeEffects().messages).toEqual([{ to: 'S2', message, after: write!.id }]);
    raft.disk.persisted(write!.id);
    raft.sendWhenDurable('S2', message);
    expect(raft.takeEffects().messages).toEqual([{ to: 'S2', message, after: 0 }]);
  });
});

describe('term and vote', () => {
  test('the vote is cleared only when the term increases', () => {
    const raft = state();
    raft.setTerm(2);
    raft.setVote('S2');
    raft.setTerm(2);
    raft.setTerm(1);
    expect(raft).toMatchObject({ term: 2, votedFor: 'S2' });
    raft.setTerm(3);
    expect(raft).toMatchObject({ term: 3, votedFor: null });
  });
});

describe('changing the timing', () => {
  test('new timing replaces the current election timeout only if that is too long', () => {
    const raft = state();
    const { limits } = raft;
    expect(raft.electionDeadline).toBe(750);
    raft.reconfigure({ timing: { ...defaultTiming, electionMs: [700, 900] }, limits });
    expect(raft.electionDeadline).toBe(750);
    raft.reconfigure({ timing: { ...defaultTiming, electionMs: [100, 200] }, limits });
    expect(raft.electionDeadline).toBe(150);
  });

  test('new timing does not shorten a promise on which a leader relies for its lease', () => {
    const raft = state([], { leaseReads: true });
    const { limits } = raft;
    expect(raft.promiseNoElection()).toBe(500);
    raft.reconfigure({ timing: { ...defaultTiming, electionMs: [20, 40] }, limits });
    expect(raft.electionDeadline).toBe(500);
    raft.resetElectionDeadline();
    expect(raft.electionDeadline).toBe(500);
  });
});

describe('committing', () => {
  test.prop([fc.array(fc.nat({ max: 12 }), { maxLength: 20 })])(
    '`commitTo` returns each existing entry once and in order',
    (targets) => {
      const raft = state(entries(1, 8, 1));
      const committed: number[] = [];
      for (const target of targets) {
        raft.commitTo(target);
        for (const { index } of raft.takeEffects().committed) committed.push(index);
      }
      const last = Math.min(8, Math.max(0, ...targets));
      expect(committed).toEqual(Array.from({ length: last }, (_, i) => i + 1));
      expect(raft.commitIndex).toBe(last);
    },
  );
});

test('the log store is not read unless the runner supports it', () => {
  expect(state().readsLog).toBe(false);
});

test('a step that commits twice returns all its entries in order', () => {
  const raft = state(entries(1, 3, 1));
  raft.commitTo(1);
  raft.commitTo(3);
  expect([...raft.takeEffects().committed]).toEqual(entries(1, 3, 1));
});

test('the lease clock starts at a random offset, far from the values of an earlier run', () => {
  expect(state().clock.start).toBeGreaterThan(2 ** 32);
});

test('a lost leader is forgotten when another leader is known', () => {
  const raft = state();
  raft.lostLeader = 'S2';
  raft.setLeader('S1');
  expect(raft.lostLeader).toBeNull();
});

test('new timing keeps an election timeout that equals its maximum', () => {
  const raft = state();
  raft.reconfigure({ timing: { ...defaultTiming, electionMs: [500, 750] }, limits: defaultLimits });
  expect(raft.electionDeadline).toBe(750);
});
