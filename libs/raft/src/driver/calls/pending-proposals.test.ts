import { describe, expect, it } from 'vitest';
import { encodeConfiguration, noConfiguration } from '../../core/configuration.js';
import type { Entry } from '../../core/entry.js';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import { Proposal } from './call.js';
import { Failures } from './failures.js';
import { PendingProposals } from './pending-proposals.js';

function command(index: number, term = 1): Entry {
  return { index, term, type: 'command', data: new Uint8Array(0) };
}

function configuration(index: number, kind: 'joint' | 'final', term = 1): Entry {
  const data = encodeConfiguration({ members: [], outgoing: kind === 'joint' ? [] : null });
  return { index, term, type: 'configuration', data };
}

function setup() {
  const told: string[] = [];
  const core = { configuration: noConfiguration, leader: null, storageFault: null };
  const driver = {
    tuning: { timing: defaultTiming, limits: { ...defaultLimits, maxWaiting: 100 } },
    failures: new Failures('n1', core, { awaited: () => null, conflict: () => null }),
  };
  const writes = new PendingProposals<string>(driver, {
    settle: (_write, applied) => {
      if (typeof applied === 'string') told.push(applied);
      else told.push(`${applied.index} ${(applied.result as string | undefined) ?? ''}`);
    },
    lose: (_write, { code, outcome }) => void told.push(`${code} ${outcome}`),
  });
  const terms = { timeoutMs: 1000, deadline: 1000, forward: true, signal: undefined };
  const ignore = { resolve: () => undefined, reject: () => undefined };
  const data = new Uint8Array(0);
  const proposal = () => new Proposal<string>({ type: 'command', data }, terms, ignore);
  const applied = (entry: Entry, result: string | undefined, keep: boolean) => {
    const { index, term } = entry;
    writes.applied(entry, { index, term, result }, keep);
  };
  return { writes, told, proposal, applied };
}

describe('PendingProposals', () => {
  it('keeps results of applied entries only while the index of a write may still be reported', () => {
    const { writes, told, proposal, applied } = setup();
    applied(command(1), 'one', true);
    writes.tidy(true);
    writes.place(proposal(), 1, 1);
    writes.tidy(false);
    writes.place(proposal(), 1, 1);
    expect(told).toEqual(['1 one', 'deadline unknown']);
  });

  it('reports a write as not applied as soon as an earlier index has an entry of a later term', () => {
    const { writes, told, proposal, applied } = setup();
    writes.place(proposal(), 9, 1);
    writes.place(proposal(), 3, 2);
    applied(command(2, 2), 'two', false);
    writes.place(proposal(), 8, 1);
    applied(command(3, 2), 'three', false);
    expect(told).toEqual(['leadership-lost not-applied', 'leadership-lost not-applied', '3 three']);
  });

  it('settles all writes whose entries a snapshot covers, and no others', () => {
    const { writes, told, proposal, applied } = setup();
    writes.place(proposal(), 4, 1);
    writes.place(proposal(), 4, 2);
    writes.place(proposal(), 6, 1);
    writes.restored(5, 1);
    expect(told).toEqual(['leadership-lost unknown', 'leadership-lost unknown']);
    writes.place(proposal(), 5, 1);
    applied(command(6), 'six', false);
    expect(told).toEqual([
      'leadership-lost unknown',
      'leadership-lost unknown',
      'deadline unknown',
      '6 six',
    ]);
  });

  it('settles a write that the leader has already compacted when this node has applied its index', () => {
    const { writes, told, proposal, applied } = setup();
    writes.place(proposal(), 2, 0);
    writes.place(proposal(), 3, 0);
    expect(told).toEqual([]);
    applied(command(1), 'one', false);
    applied(command(2), 'two', false);
    writes.restored(5, 1);
    writes.place(proposal(), 4, 0);
    expect(told).toEqual(['2 two', '3 ', '4 ']);
  });

  it('removes writes that have already ended, and no others', () => {
    const { writes, told, proposal, applied } = setup();
    const gone = proposal();
    writes.place(gone, 1, 1);
    writes.place(proposal(), 2, 1);
    gone.open = false;
    writes.tidy(false);
    applied(command(1), 'one', false);
    applied(command(2), 'two', false);
    expect(told).toEqual(['2 two']);
  });

  describe('a membership change with a joint configuration', () => {
    it('ends with the final configuration, even if another leader appended that one', () => {
      const { writes, told, proposal, applied } = setup();
      writes.place(proposal(), 1, 1);
      applied(configuration(1, 'joint'), undefined, false);
      applied(command(2), 'two', false);
      expect(told).toEqual([]);
      applied(configuration(3, 'final', 2), undefined, false);
      expect(told).toEqual(['3 ']);
    });

    it.each(['between the two', 'after both'])(
      'ends with the final configuration if its index is reported only %s',
      (when) => {
        const { writes, told, proposal, applied } = setup();
        applied(configuration(1, 'joint'), undefined, true);
        if (when === 'between the two') writes.place(proposal(), 1, 1);
        applied(configuration(2, 'final'), undefined, true);
        if (when === 'after both') writes.place(proposal(), 1, 1);
        expect(told).toEqual(['2 ']);
      },
    );

    it('fails if another leader has overwritten its entry', () => {
      const { writes, told, proposal, applied } = setup();
      writes.place(proposal(), 1, 1);
      applied(configuration(1, 'joint', 2), undefined, false);
      expect(told).toEqual(['leadership-lost not-applied']);
    });

    it('is removed when its call has already ended', () => {
      const { writes, told, proposal, applied } = setup();
      const gone = proposal();
      writes.place(gone, 1, 1);
      applied(configuration(1, 'joint'), undefined, false);
      gone.open = false;
      writes.tidy(false);
      applied(configuration(2, 'final'), undefined, false);
      expect(told).toEqual([]);
    });
  });
});
