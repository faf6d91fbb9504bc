import { expect, onTestFinished, test, vi } from 'vitest';
import { killed, process } from '../../../test/fixtures.js';
import { observed } from '../../../test/observed.js';
import type { Problem } from '../../api/failure.js';
import { Membership } from './membership.svelte.js';

const written = () => Response.json({ index: 12, term: 3 });
const startedOrWritten = (url: string) =>
  url.endsWith('/api/nodes') ? Response.json(process('n4')) : written();

function answering(answer: (url: string) => Response, present = observed()) {
  const asked: string[] = [];
  const failures: Problem[] = [];
  const live = new Set<string>();
  vi.useFakeTimers();
  vi.stubGlobal('fetch', (url: string, { body }: RequestInit) => {
    asked.push(`${url} ${typeof body === 'string' ? body : ''}`.trim());
    return Promise.resolve(answer(url));
  });
  onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
  const membership = new Membership(
    { present, isLive: (id) => live.has(id), addressOf: (id) => ({ id, url: `http://${id}` }) },
    (problem) => {
      failures.push(problem);
      return () => void failures.splice(failures.indexOf(problem), 1);
    },
  );
  return { membership, asked, failures, live };
}

test('a change goes to the leader, and is pending until its answer', async () => {
  const { membership, asked } = answering(written);
  const asking = membership.change({ type: 'remove', id: 'n3' }, 5);
  expect(membership.isPending('remove', 'n3')).toBe(true);
  await asking;
  expect(asked).toEqual([
    'http://n1/members/changes {"changes":[{"type":"remove","id":"n3"}],"expectedIndex":5}',
  ]);
  expect(membership.isPending('remove', 'n3')).toBe(false);
});

test('a change fails without a request while no member is up', async () => {
  const down = (id: string) => ({ process: process(id, killed) });
  const dead = observed({ n1: down('n1'), n2: down('n2'), n3: down('n3') });
  const { membership, asked, failures } = answering(written, dead);
  await membership.transfer('n2');
  expect(asked).toEqual([]);
  expect(failures).toMatchObject([{ code: 'no-member-up' }]);
});

test('a new process is added only after it has answered', async () => {
  const { membership, asked, live } = answering(startedOrWritten);
  const starting = membership.startNode();
  await vi.advanceTimersByTimeAsync(1_000);
  expect(asked).toEqual([`${location.origin}/api/nodes {}`]);
  live.add('n4');
  await vi.advanceTimersByTimeAsync(200);
  await starting;
  expect(asked[1]).toContain('{"type":"add","id":"n4","address":"127.0.0.1:9003"}');
});

test('a new process that never answers is reported, and is not added', async () => {
  const { membership, asked, failures } = answering(startedOrWritten);
  const starting = membership.startNode();
  await vi.advanceTimersByTimeAsync(25_000);
  await starting;
  expect(failures[0]?.message).toContain('n4 was started but is not responding');
  expect([asked.length, membership.isStartingNode]).toEqual([1, false]);
});

test('a node is stopped and deleted after its removal has committed', async () => {
  const { membership, asked } = answering(written);
  await membership.change({ type: 'remove', id: 'n3' }, 5, { deletesNode: true });
  expect(asked.map((line) => new URL(line.split(' ')[0]!).pathname)).toEqual([
    '/members/changes',
    '/api/nodes/n3/stop',
    '/api/nodes/n3',
  ]);
});

test.each(['not-applied', 'unknown'])(
  'a node keeps its data if the outcome of its removal is %s',
  async (outcome) => {
    const error = { code: 'timeout', message: 'failed', outcome, retryable: false, leader: null };
    const { membership, asked, failures } = answering(() => Response.json(error, { status: 504 }));
    const removing = membership.change({ type: 'remove', id: 'n3' }, 5, { deletesNode: true });
    await vi.runAllTimersAsync();
    await removing;
    expect(asked.filter((line) => line.includes('/api/'))).toEqual([]);
    expect(failures).toHaveLength(1);
  },
);

test.each([
  ['not-applied', 1],
  ['unknown', 0],
])('two recoveries that fail with the outcome %s leave %i notices', async (outcome, notices) => {
  const body = { code: 'conflict', message: 'No.', outcome, retryable: false, leader: null };
  const { membership, failures } = answering(() => Response.json(body, { status: 409 }));
  await membership.recover();
  await membership.recover();
  expect(failures).toHaveLength(notices);
});
