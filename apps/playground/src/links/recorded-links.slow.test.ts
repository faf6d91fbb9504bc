import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isDeepStrictEqual } from 'node:util';
import replays from '@quorate/raft-sim/replay-version.json' with { type: 'json' };
import { expect, test } from 'vitest';
import { isDeep } from '@quorate/test-kit/properties';
import { replayed } from '../../test/replayed.js';
import { sampleRuns, visits } from '../../test/sample-runs.js';
import type { Run } from '../cluster/run.js';
import { successors } from '../puzzles/retired-puzzles.js';
import { linkQuery, readLink } from './link.js';
import puzzleLinks from './puzzle-links.json' with { type: 'json' };
import recorded from './recorded-links.json' with { type: 'json' };

const advice =
  'links replay differently now: `npm run links` raises their version and records them again';
const isRecording = import.meta.env.MODE === 'record';

/** Timers are exact, so this changes with the time of every message and with every random number. */
function stateOf(run: Run): string {
  const nodes = run.machines.map(({ node }) => {
    if (node === null) return null;
    const { role, term, votedFor, electionInMs } = node.raft.status;
    return [role, term, votedFor, electionInMs, node.raft.marks, node.store.size];
  });
  const messages = run.takeDetails()?.messages.map(({ id, arrivesAt }) => [id, arrivesAt]);
  return JSON.stringify([nodes, messages, run.violations.map(({ at }) => at)]);
}

async function fingerprintOf(query: string): Promise<string> {
  const link = await readLink(new URLSearchParams(query));
  if (!('moment' in link)) return link.type;
  const hash = createHash('sha256');
  await replayed(link.moment, 130, (run) => hash.update(stateOf(run)));
  return hash.digest('hex').slice(0, 16);
}

/** The result of a link, and a hash of the nodes, messages and confirmations after each move. Wording is no part of it. */
async function outcomeOf(query: string): Promise<string> {
  const link = await readLink(new URLSearchParams(query));
  if (!('moment' in link)) return link.type;
  const hash = createHash('sha256');
  const { board: end } = await replayed(link.moment, undefined, ({ machines, board }) => {
    const nodes = machines.map(({ node }) => {
      if (node === null) return null;
      const { role, term, votedFor, commitIndex } = node.raft.status;
      return [role, term, votedFor, commitIndex, node.raft.marks.last, node.raft.marks.lastTerm];
    });
    const messages = board?.messages.map(({ move }) => move);
    const calls = board?.calls.map(({ value, state }) => [value, state === 'confirmed']);
    hash.update(JSON.stringify([nodes, messages, calls]));
  });
  return `${end?.isWon ? 'won' : 'open'} after ${end?.count} moves, ${hash.digest('hex').slice(0, 16)}`;
}

/** Recording and `test:long` replay all links. `test:all` replays the five of free play, and a sample of the others. */
const replayedLinks = recorded.filter((_, at) => isRecording || isDeep || at < 5 || at % 6 === 0);

async function changedRuns(): Promise<string[]> {
  const changed = [];
  for (const { name, query, fingerprint } of replayedLinks) {
    if ((await fingerprintOf(query)) !== fingerprint) changed.push(name);
  }
  return changed;
}

test.skipIf(isRecording)('recorded links of this version replay as they did', async () => {
  expect(await changedRuns(), advice).toEqual([]);
  expect(
    recorded.map(({ name }) => name),
    advice,
  ).toEqual(Object.keys(sampleRuns));
  for (const { query } of recorded) {
    expect((await readLink(new URLSearchParams(query))).type, advice).toBe('exact');
  }
});

const successorOf = ({ name }: { name: string }) => successors.get(name.split(':')[0]!);
const listedLinks = puzzleLinks.filter((link) => successorOf(link) === undefined);

test.runIf(isRecording)(
  'records the links, with a new version if any of them replays differently',
  async () => {
    const puzzles = [];
    for (const link of puzzleLinks) {
      const outcome = listedLinks.includes(link) ? await outcomeOf(link.query) : link.outcome;
      puzzles.push({ ...link, outcome });
    }
    const hasChanged = (await changedRuns()).length > 0 || !isDeepStrictEqual(puzzles, puzzleLinks);
    const version = String(Number(replays.version) + (hasChanged ? 1 : 0));
    const links = [];
    for (const [name, moment] of Object.entries(sampleRuns)) {
      const query = await linkQuery(moment, version);
      links.push({ name, fingerprint: await fingerprintOf(query), query });
    }
    write('@quorate/raft-sim/replay-version.json', { version });
    write('./recorded-links.json', links);
    write('./puzzle-links.json', puzzles);
  },
);

test.skipIf(isRecording).each(listedLinks)(
  'a submitted link to a puzzle replays as it did: $name',
  async ({ query, outcome }) => {
    expect(await outcomeOf(query), advice).toBe(outcome);
  },
);

test.each(puzzleLinks.filter(successorOf))(
  'a link to a retired puzzle opens its successor, with a notice that the run may differ: $name',
  async (link) => {
    const read = await readLink(new URLSearchParams(link.query));
    const { board } = await replayed('moment' in read ? read.moment : expect.unreachable());
    const puzzle = { id: successorOf(link) };
    expect(read).toMatchObject({ type: 'other-version', moment: { puzzle } });
    expect(board).toBeDefined();
  },
);

test.each(Object.entries(visits))(
  'the speed of a replay does not change the run: %s',
  async (_name, moment) => {
    expect(stateOf(await replayed(moment, 0.7))).toBe(stateOf(await replayed(moment, 5_000)));
  },
);

function write(module: string, value: unknown): void {
  writeFileSync(
    createRequire(import.meta.url).resolve(module),
    `${JSON.stringify(value, null, 2)}\n`,
  );
}
