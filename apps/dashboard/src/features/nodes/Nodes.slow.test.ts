import { fireEvent, screen } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesAt, servicesSeeing } from '../../../test/services.js';
import { blank, killed, leading, member, process, status, three } from '../../../test/fixtures.js';
import { now, observed, type Seen } from '../../../test/observed.js';
import { sample } from '../../../test/heard.js';
import { Story } from '../../../test/story.js';
import type { Services } from '../../app/services.js';
import Nodes from './Nodes.svelte';

const asked: string[] = [];
/** Answers by the end of the address. */
let answers: Record<string, () => Response> = {};

beforeEach(() => {
  asked.length = 0;
  answers = {};
  location.hash = '#/nodes';
  vi.stubGlobal('fetch', (url: string, { body }: RequestInit) => {
    asked.push(`${url} ${typeof body === 'string' ? body : ''}`.trim());
    const name = Object.keys(answers).find((end) => url.endsWith(end));
    return Promise.resolve(name ? answers[name]!() : Response.json({ index: 11, term: 3 }));
  });
});

afterEach(() => vi.unstubAllGlobals());

function show(seen: Record<string, Seen> = {}): Services {
  const services = servicesSeeing(observed(seen));
  renderWith(services, Nodes, {});
  return services;
}

const words = (element: Element | null) => element?.textContent.trim().replaceAll(/\s+/g, ' ');
const row = (id: string) => document.querySelector(`tr[data-node="${id}"]`);
const cell = (id: string, label: string) =>
  words(row(id)?.querySelector(`[data-label="${label}"]`) ?? null);
const button = (name: string) => screen.getByRole('button', { name });
const down = (id: string) => ({ process: process(id, killed) });

const learner = {
  n1: {
    words: leading('n1', {
      members: [...three, member('n4', 'learner')],
      commitIndex: 100,
      peers: [
        {
          id: 'n4',
          state: 'snapshot' as const,
          match: 0,
          next: 1,
          inflight: 0,
          snapshot: { index: 90, receivedBytes: 500, bytes: 2_000 },
          lastContactMs: 4,
        },
      ],
    }),
  },
  n4: {},
};

test('a row has address, version, uptime and memory, and the last two only while the node runs', () => {
  const figures = { version: '1.2.3', uptimeMs: 65_000, rssBytes: 80 * 2 ** 20 };
  const story = new Story().process(50, process('n3', killed));
  for (const id of ['n2', 'n3']) {
    const { run } = story.history.of(id).frames.last!.frame;
    story.measures(500, id, { ...sample(), run, process: { ...sample().process, ...figures } });
  }
  renderWith(servicesAt(story.history, now), Nodes, {});
  const cells = (id: string) => ['Version', 'Uptime', 'Memory'].map((label) => cell(id, label));
  expect(cells('n2')).toEqual(['1.2.3', '1 min 5 s', '80 MiB']);
  expect(cells('n3')).toEqual(['1.2.3', '–', '–']);
  expect(cell('n2', 'Address')).toBe('http://127.0.0.1:8001 peer: 127.0.0.1:9001');
});

test('a node that reports to the page shows when the leader heard it, and a term that differs', () => {
  const peers = leading().peers.map((peer) => ({
    ...peer,
    lastContactMs: peer.id === 'n2' ? 20_000 : null,
  }));
  show({ n1: { words: leading('n1', { peers }) }, n2: { words: status('n2', { term: 2 }) } });
  expect(cell('n2', 'Last contact')).toBe('20 s ago');
  expect(cell('n3', 'Last contact')).toBe('not in this term');
  expect([cell('n2', 'Term'), cell('n3', 'Term')]).toEqual(['2 (leader: 3)', '3']);
});

test('only a working follower can receive leadership, and Demote is in the menu', () => {
  show({ n3: down('n3') });
  expect(screen.getByRole('button', { name: /^Transfer leadership/ }).closest('tr')).toBe(
    row('n2'),
  );
  expect(button('Transfer leadership to n2').closest('[popover]')).toBeNull();
  expect(button('Demote n1').closest('[popover]')).not.toBeNull();
});

test('a voter that only the old configuration has is marked as leaving', () => {
  const members = [member('n1'), member('n4')];
  const joint = { members, outgoing: three, configurationIndex: 11, configurationCommitted: false };
  show({ n1: { words: leading('n1', joint) }, n2: down('n2'), n4: {} });
  expect(words(row('n3'))).toContain('leaving');
});

test('a voter that the quorum needs is marked in words', () => {
  show({ n3: down('n3') });
  expect(words(row('n2'))).toContain('needed for the quorum');
  expect(words(row('n3'))).not.toContain('needed');
});

test('a learner shows how far it is, by the bytes of its snapshot', () => {
  show(learner);
  expect(words(row('n4'))).toContain('snapshot 25 %, 1.5 KiB left');
  expect(screen.getByRole('progressbar', { name: 'Replication progress of n4' })).toHaveProperty(
    'value',
    25,
  );
});

test('removing a voter shows what would be left before it is asked for', async () => {
  const services = show();
  await fireEvent.click(button('Remove n3'));
  expect(asked).toEqual([]);
  const { confirm } = services.confirmation.asked!;
  expect(confirm).toMatchObject({
    grade: 'dialog',
    impact: '2 of 2 voters would be up, 2 needed: writes continue; one more failure stops them.',
    whatIf: { before: { tolerance: 1 }, after: { tolerance: 0 } },
  });
});

test('changes are disabled, with the reason, until the last one is committed', () => {
  show({ n1: { words: leading('n1', { configurationCommitted: false }) } });
  expect(button('Demote n2')).toHaveProperty('disabled', true);
  expect(button('Demote n2').title).toBe('An earlier membership change is not committed yet.');
});

test('without a leader the membership cannot change', () => {
  const leader = null;
  show({
    n1: { words: status('n1', { leader }) },
    n2: { words: status('n2', { leader }) },
    n3: { words: status('n3', { leader }) },
  });
  expect(button('Remove n2').title).toMatch(/^There is no leader/);
});

test('a refused change becomes a notice with the reason', async () => {
  answers['/changes'] = () =>
    Response.json(
      {
        code: 'last-voter',
        message: 'the cluster would be left without a voter.',
        outcome: 'not-applied',
        retryable: false,
        leader: null,
      },
      { status: 409 },
    );
  const services = show();
  await services.membership.change({ type: 'remove', id: 'n1' });
  expect(services.notices.all).toMatchObject([{ notice: { problem: { code: 'last-voter' } } }]);
});

test('without a cluster one node can be bootstrapped, and Join says that this comes first', () => {
  show({
    n1: { words: blank('n1') },
    n2: { words: blank('n2') },
    n3: { words: blank('n3') },
  });
  expect(button('Bootstrap n2')).toBeTruthy();
  expect(button('Join a node').title).toBe('Bootstrap a cluster first.');
});

test('nodes that wait for their initial members offer no Bootstrap, and Join does not ask for it', () => {
  const waiting = (id: string) => ({ words: { ...blank(id), awaited: 'n4 does not respond.' } });
  show({ n1: waiting('n1'), n2: waiting('n2'), n3: waiting('n3') });
  expect(screen.queryAllByRole('button', { name: /^Bootstrap/ })).toEqual([]);
  expect(button('Join a node').title).toBe('No member is up.');
});

test('while the page shows the past nothing can be changed', () => {
  const services = servicesSeeing(observed());
  services.playhead.seek(now - 5_000);
  renderWith(services, Nodes, {});
  expect(button('Remove n2')).toHaveProperty('disabled', true);
  expect(button('Join a node')).toHaveProperty('disabled', true);
});

test.each<[string, Seen, string]>([
  ['knows of its removal', { words: status('n3', { removed: true }) }, 'Removed'],
  ['was down during its removal', down('n3'), 'Removed down'],
  [
    'has not run since the page was opened',
    { words: null, process: process('n3', { ...killed, removed: true }) },
    'Removed down',
  ],
  [
    'has joined before the leader reported it',
    { words: status('n3', { configurationIndex: 99 }) },
    'Not a member',
  ],
])('the role of a non-member that %s', (_, n3, role) => {
  const members = three.slice(0, 2);
  show({ n1: { words: leading('n1', { members, configurationIndex: 9 }) }, n3 });
  expect(words(row('n3')!.querySelector('.role'))).toBe(role);
});

test('Nodes shows the cluster id', () => {
  show();
  expect(words(screen.getByText(/^Cluster id/))).toBe('Cluster id: c1');
});
