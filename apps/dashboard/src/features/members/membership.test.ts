import { afterEach, expect, test, vi } from 'vitest';
import { killed, process } from '../../../test/fixtures.js';
import { observed } from '../../../test/observed.js';
import type { ClusterView } from '../../history/cluster/cluster-view.js';
import { Membership } from './membership.svelte.js';

const asked: string[] = [];

afterEach(() => {
  asked.length = 0;
  vi.unstubAllGlobals();
});

function answering(response: () => Response, present: ClusterView = observed()): Membership {
  vi.stubGlobal('fetch', (url: string, { body }: RequestInit) => {
    asked.push(`${url} ${typeof body === 'string' ? body : ''}`.trim());
    return Promise.resolve(response());
  });
  return new Membership({ present, addressOf: (id) => ({ id, url: `http://${id}` }) });
}

test('a change goes to the leader, and is kept with its answer', async () => {
  const membership = answering(() => Response.json({ index: 12, term: 3 }));
  const asking = membership.change([{ type: 'remove', id: 'n3' }], 5);
  expect(membership.isPending('remove', 'n3')).toBe(true);
  expect(membership.requests[0]).toMatchObject({ answered: false, written: null });
  await asking;
  expect(asked).toEqual([
    'http://n1/members/changes {"changes":[{"type":"remove","id":"n3"}],"expectedIndex":5}',
  ]);
  expect(membership.isPending('remove', 'n3')).toBe(false);
  expect(membership.requests[0]).toMatchObject({ answered: true, written: { index: 12, term: 3 } });
});

test('a refusal is kept with its change', async () => {
  const refusal = {
    code: 'change-in-progress',
    message: 'an earlier change is not committed yet.',
    outcome: 'not-applied',
    retryable: true,
    leader: null,
  };
  const membership = answering(() => Response.json(refusal, { status: 409 }));
  await membership.change([{ type: 'promote', id: 'n4' }]);
  expect(membership.requests[0]?.problem).toMatchObject({ code: 'change-in-progress' });
});

test('a change fails without a request while no member is up', async () => {
  const down = (id: string) => ({ process: process(id, killed) });
  const dead = observed({ n1: down('n1'), n2: down('n2'), n3: down('n3') });
  const membership = answering(() => Response.json({}), dead);
  await membership.transfer('n2');
  expect(asked).toEqual([]);
  expect(membership.requests[0]?.problem?.code).toBe('no-member-up');
});

test('the list keeps only the latest changes, and answered ones can be dismissed', async () => {
  const membership = answering(() => Response.json({ index: 12, term: 3 }));
  for (let at = 0; at < 9; at += 1) await membership.change([{ type: 'promote', id: `n${at}` }]);
  expect(membership.requests).toHaveLength(6);
  membership.dismiss(membership.requests[0]!.key);
  expect(membership.requests).toHaveLength(5);
});
