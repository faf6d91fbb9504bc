import { CannotApplyError, type Command, type RaftExtensions } from '@quorate/raft';
import { runs } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import { rules } from '../oracles/rules.js';
import { formatReport } from '../report.js';
import { simulate } from '../simulate.js';
import type { Workload } from './workload.js';

const [add, double] = [1, 2];

class First {
  raftExtensions: RaftExtensions = {};
  total = 0;

  apply({ data }: Command): void {
    if (data[0] !== add) throw new CannotApplyError('unknown command');
    this.total++;
  }

  snapshot(): Iterable<Uint8Array> {
    return [Buffer.from(String(this.total))];
  }

  restore() {
    let total = 0;
    return {
      write: (chunk: Uint8Array) => void (total = Number(Buffer.from(chunk).toString())),
      finish: () => void (this.total = total),
    };
  }
}

class ChangesCommand extends First {
  override apply = () => void (this.total += 2);
}

class AddsCommand extends First {
  override apply(command: Command): void {
    if (command.data[0] === double) this.total = (2 * this.total) % 1000;
    else super.apply(command);
  }
}

class AddsFeature extends AddsCommand {
  override raftExtensions = { features: ['double'] };
}

class PadsSnapshot extends First {
  override snapshot = () => [Buffer.from(` ${this.total}`)];
}

class HasCanonicalState extends PadsSnapshot {
  override raftExtensions = { canonicalState: () => [Buffer.from(String(this.total))] };
}

function release(Machine: new () => First, commands: readonly number[] = [add]): Workload<First> {
  return { create: () => new Machine(), command: (random) => Uint8Array.of(random.pick(commands)) };
}

const first = release(First);
const run = (workload: Workload<First>[], seed = 3) =>
  simulate({ seed, durationMs: 8000, workload, storyLines: 100_000 });

test.each([
  ['changes a command', release(ChangesCommand), rules.sameState, 'must not change'],
  ['changes its snapshots', release(PadsSnapshot), rules.sameState, 'canonicalState'],
  [
    'sends a new command without a feature',
    release(AddsCommand, [add, double]),
    rules.nodesKeepRunning,
    'in release 1: CannotApplyError',
  ],
  ['breaks its invariant', { ...first, invariant: () => false }, rules.invariant, 'in release 2'],
])('a release that %s is found', async (_, second, rule, text) => {
  const { violation } = await run([first, second]);
  expect(violation?.rule).toEqual(rule);
  expect(violation?.detail).toContain(text);
});

test('compatible releases are deployed and rolled back, and pass', async () => {
  const report = await run([first, release(HasCanonicalState)]);
  expect(report.verdict, formatReport(report)).toBe('passed');
  expect(report.story.join('\n')).toMatch(/gets release 2[^]*gets release 1/);
});

test('a new command is sent once its feature is enabled, and breaks no rule', async () => {
  let doubled = 0;
  const second = release(AddsFeature, [add, double]);
  const counted: Workload<First> = {
    ...second,
    command: (...args) => (doubled++, second.command(...args)),
  };
  for (let seed = 1; seed <= runs(20); seed++) {
    const report = await run([first, counted, counted], seed);
    expect(
      report.violation,
      formatReport({ ...report, story: report.story.slice(-50) }),
    ).toBeNull();
  }
  expect(doubled).toBeGreaterThan(0);
});

test('a release that removes a feature is rejected, and so is an empty list', async () => {
  await expect(run([release(AddsFeature), first])).rejects.toThrow('lacks the feature double');
  await expect(run([])).rejects.toThrow('at least one');
});
