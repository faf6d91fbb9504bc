import replays from '@quorate/raft-sim/replay-version.json' with { type: 'json' };
import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { replayed } from '../../test/replayed.js';
import type { Moment } from '../protocol.js';
import { linkQuery, readLink } from './link.js';
import { pack } from './packing.js';
import firstLinks from './links-0.1.0.json' with { type: 'json' };

const request = { node: 'n1', method: 'PUT', path: '/kv/a', headers: { 'if-match': '"3"' } };
const moment: Moment = {
  seed: 7,
  fault: 'forgets-its-vote',
  job: null,
  actions: [
    { at: 1_500, type: 'request', request: { ...request, body: 'grün' } },
    { at: 1_700.25, type: 'request', request: { ...request, body: Uint8Array.of(0, 255) } },
    { at: 1_800, type: 'drop-message', id: 12 },
    { at: 1_900, type: 'expire-timer', node: 'n2' },
  ],
  until: 2_000,
};
const damaged = { type: 'damaged' };
const read = (query: string) => readLink(new URLSearchParams(query));

test('a link has the whole run in a few hundred characters that need no escaping', async () => {
  const query = await linkQuery(moment);
  expect(query).toMatch(/^replay=[\w-]{1,450}$/);
  expect(await read(query)).toEqual({ type: 'exact', moment });
  expect(await read(`${query.slice(0, 70)}%0D%0A ${query.slice(70)}`)).toEqual({
    type: 'exact',
    moment,
  });
});

test('a link with a changed character or without its end never opens another run', async () => {
  const query = await linkQuery(moment);
  for (let at = 0; at < query.length; at++) {
    const changed = await read(`${query.slice(0, at)}Q${query.slice(at + 1)}`);
    expect([damaged, { type: 'exact', moment }]).toContainEqual(changed);
    expect(await read(query.slice(0, at))).toEqual(damaged);
  }
});

test('a link with arbitrary text or fields is refused, or has only values of the right types', async () => {
  const field = fc.constantFrom('seed', 'fault', 'actions', 'until', 'version');
  const property = fc.property(fc.string(), field, fc.jsonValue(), async (text, name, value) => {
    expect(await readLink(new URLSearchParams({ replay: text }))).toEqual(damaged);
    expect(await readLink(new URLSearchParams({ run: text }))).toEqual(damaged);
    const link = await read(`replay=${await pack({ ...moment, version: 'x', [name]: value })}`);
    if (!('moment' in link)) return;
    const { seed, fault, actions, until } = link.moment;
    expect(Number.isInteger(seed) && until >= 0).toBe(true);
    expect([null, moment.fault]).toContain(fault);
    expect([[], moment.actions]).toContainEqual(actions);
  });
  await fc.assert(property);
});

test('a link to a puzzle is refused unless it has a known puzzle and at most 200 short moves', async () => {
  const puzzle = { id: 'make-n3-leader', hasRule: false, moves: ['timer n3', 'all'] };
  const linkWith = async (changes: object) =>
    read(await linkQuery({ ...moment, puzzle: { ...puzzle, ...changes } }));
  expect(await linkWith({})).toEqual({ type: 'exact', moment: { ...moment, puzzle } });
  expect(await linkWith({ id: 'nope' })).toEqual(damaged);
  expect(await linkWith({ moves: Array<string>(201).fill('all') })).toEqual(damaged);
  expect(await linkWith({ moves: ['x'.repeat(41)] })).toEqual(damaged);

  const field = fc.constantFrom('id', 'hasRule', 'moves');
  const junk = fc.oneof(fc.jsonValue(), fc.array(fc.string()));
  const property = fc.property(field, junk, async (name, value) => {
    const link = await linkWith({ [name]: value });
    expect(['exact', 'damaged']).toContain(link.type);
    if (link.type !== 'exact') return;
    const { id, hasRule, moves = [] } = link.moment.puzzle ?? {};
    expect([id, typeof hasRule]).toEqual([puzzle.id, 'boolean']);
    expect(moves.filter((move) => typeof move !== 'string')).toEqual([]);
  });
  await fc.assert(property);
});

test('a link that unpacks to many megabytes is refused', async () => {
  expect(await read(await linkQuery({ ...moment, script: 'x'.repeat(9_000_000) }))).toEqual(
    damaged,
  );
});

test('an unknown fault is named', async () => {
  const unknown = { type: 'unknown-fault', name: 'nope' };
  expect(await read('seed=1&planted=nope&pauseMs=1000&version=0.1.0')).toEqual(unknown);
  expect(await read(await linkQuery({ ...moment, fault: 'nope' }))).toEqual(unknown);
});

test('a link to a run of the simulator names its seed', async () => {
  const job = { type: 'seed', run: { seed: 77, nodes: 5 } } as const;
  const query = await linkQuery({ ...moment, job });
  expect(query).toContain('seed=77&nodes=5');
  expect(await read(query)).toMatchObject({ type: 'exact', moment: { job, until: 2_000 } });
});

test('a link of another version keeps its actions, but is not taken as exact', async () => {
  expect(await read(await linkQuery(moment, '0'))).toEqual({ type: 'other-version', moment });
  expect(await read('seed=77&version=0.1.0')).toMatchObject({ type: 'other-version' });
});

test.each([
  { version: '11' },
  { version: '12' },
  { hasEarlierRepairs: true },
  { hasEarlierElections: true },
])('a link with other rules of Raft opens, but is not taken as exact: %j', async (fields) => {
  const run = { ...moment, actions: moment.actions.slice(2) };
  const packed = await pack({ ...run, version: replays.version, ...fields });
  expect(await read(`replay=${packed}`)).toEqual({ type: 'other-version', moment: run });
});

async function repeated(query: string) {
  const link = await read(query);
  return link.type === 'other-version' ? replayed(link.moment) : expect.unreachable();
}

test('a link of version 0.1.0 repeats its write and its kill', async () => {
  const run = await repeated(firstLinks.writeAndKill);
  expect(run.machines.map(({ node }) => node !== null)).toEqual([false, true, true]);
  const answer = await run.answer({
    node: 'n2',
    method: 'GET',
    path: '/log',
    headers: {},
    body: null,
  });
  expect(answer?.body).toContain('grün');
});

test('a link of version 0.1.0 keeps its planted fault', async () => {
  const { violations } = await repeated(firstLinks.brokenRule);
  expect(violations.map(({ rule }) => rule)).toContain('Election Safety');
});
