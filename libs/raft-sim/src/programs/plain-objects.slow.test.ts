import { isDeep, runs } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import { formatReport } from '../report.js';
import { simulate } from '../simulate.js';
import { Random } from '../time/random.js';
import { textOf } from '../workload/text-of.js';
import { generateReleases, type Release, type State } from './test/generated-releases.js';
import { type Attempt, Recording, stateText } from './test/recording.js';

const seeds = Array.from({ length: isDeep ? runs(8) : 1 }, (_, at) => at + 1);

test.each(seeds)(
  'through releases, rollbacks, migrations and faults, typed state behaves like plain objects: seed %i',
  async (seed) => {
    const releases = generateReleases(new Random(seed), 3);
    const newest = releases.at(-1)!;
    const recording = new Recording();
    const report = await simulate({
      seed,
      durationMs: 12_000,
      weather: { clients: { count: 3, keys: 1, maxBytes: 0, thinkMs: [0, 100] } },
      workload: releases.map((release) => recording.workloadOf(release)),
    });
    if (report.violation !== null) expect.fail(formatReport(report));
    expect(recording.disagreements).toEqual([]);

    const states = replay(recording, releases);
    if (report.uncounted === null) {
      expect(recording.states.get(newest)).toBe(stateText(states.at(-1)!.at(-1)!));
    }
    checkEndings(recording, states, newest);
  },
);

/**
 * Runs the reported changes on plain objects. Each shows how many migrations came before it.
 * @returns for each number of changes, the states before and after the migrations that came next
 */
function replay({ changes, attempts }: Recording, releases: readonly Release[]): State[][] {
  const newest = releases.at(-1)!;
  const migrated = (first: State, migrations: number) => {
    const states = [first];
    for (const { migrate } of newest.migrations.slice(first.migrations, migrations)) {
      states.push(structuredClone(states.at(-1)!));
      migrate(states.at(-1)!);
    }
    return states;
  };
  const ids = changes.map(({ id }) => id);
  expect(ids, 'each call takes effect at most once').toEqual([...new Set(ids)]);

  const all: State[][] = [];
  let state: State = { ...newest.initial, ...releases[0]!.initial };
  for (const { id, result } of changes) {
    const { run, release } = attempts.find((attempt) => attempt.id === id)!;
    all.push(migrated(state, result.migrations));
    state = structuredClone(all.at(-1)!.at(-1)!);
    expect(mayRun(release, state, newest), `the release of call ${id} may run`).toBe(true);
    expect(result, `the result of call ${id}`).toEqual(run(state));
  }
  return [...all, migrated(state, Infinity)];
}

/** Each call must have its ending on a state between its start and its end, and after the earlier calls of its replica. */
function checkEndings({ attempts, changes }: Recording, states: State[][], newest: Release): void {
  const acknowledgedUpTo = new Map<object, number>();
  const changedUpTo = new Map<object, number>();
  for (const attempt of attempts) {
    const { id, replica, hasKey, ending } = attempt;
    const same = attempts.filter((other) => other.id === id);
    const position = changes.findIndex((change) => change.id === id);
    if (same.every((other) => other.ending === 'not-applied')) {
      expect(position, `call ${id} was reported as not applied`).toBe(-1);
    }
    // A call with a key may get the answer of an attempt at another replica.
    const after = (upTo: Map<object, number>) => (hasKey ? 0 : (upTo.get(replica) ?? 0));
    const from = Math.max(same[0]!.from, after(acknowledgedUpTo));
    if (position >= 0) {
      const least = Math.max(from, after(changedUpTo));
      expect(position, `call ${id} keeps its order`).toBeGreaterThanOrEqual(least);
      if (!hasKey) changedUpTo.set(replica, position + 1);
    }
    if (typeof ending === 'string') continue;

    let upTo = position + 1;
    if (position >= 0) expect(ending).toEqual({ result: changes[position]!.result });
    else {
      const explains = (state: State) =>
        mayRun(attempt.release, state, newest) &&
        endingWithoutChange(attempt, state) === textOf(ending);
      upTo = states.findIndex((some, at) => at >= from && at <= attempt.to && some.some(explains));
      expect(upTo, `a state explains ${textOf(ending)} of call ${id}`).not.toBe(-1);
    }
    if (!hasKey) acknowledgedUpTo.set(replica, upTo);
  }
}

/** null if the call would change the state. */
function endingWithoutChange({ run }: Attempt, before: State): string | null {
  const state = structuredClone(before);
  try {
    const result = run(state);
    return textOf(state) === textOf(before) ? textOf({ result }) : null;
  } catch (error) {
    return textOf({ refusal: (error as Error).message });
  }
}

/** Whether the state has had all migrations of the release, and none that stops it. */
function mayRun({ migrations: own }: Release, { migrations }: State, newest: Release): boolean {
  const later = newest.migrations.slice(own.length, migrations);
  return migrations >= own.length && !later.some(({ stopsOlderPrograms }) => stopsOlderPrograms);
}
