import { fireEvent, screen, within } from '@testing-library/svelte';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import { blank, killed, leading, member, process, status, three } from '../../../test/fixtures.js';
import { now, observed, type Seen } from '../../../test/observed.js';
import type { Services } from '../../app/services.js';
import ConfirmDialog from '../../ui/ConfirmDialog.svelte';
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
const region = (name: string) => within(screen.getByRole('region', { name }));
const row = (id: string) => document.querySelector(`tr[data-node="${id}"]`);
const quorum = () => words(document.querySelector('[data-field="quorum"]'));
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

test('the page shows the quorum and how many failures are tolerated', () => {
  show();
  expect(quorum()).toBe('3 of 3 voters working, 2 needed. Tolerates 1 failure.');
});

test('two configurations in force are two quorums, and both must agree', () => {
  const members = [member('n1'), member('n4')];
  const joint = { members, outgoing: three, configurationIndex: 11, configurationCommitted: false };
  show({ n1: { words: leading('n1', joint) }, n2: down('n2'), n4: {} });
  expect(quorum()).toBe(
    'New configuration (n1, n4): 2 of 2 voters working, 2 needed. Old configuration (n1, n2, n3): 2 of 3 voters working, 2 needed. No failures tolerated.',
  );
  expect(words(row('n3'))).toContain('leaving');
});

test('a voter that the quorum needs is marked in words', () => {
  show({ n3: down('n3') });
  expect(words(row('n2'))).toContain('needed for the quorum');
  expect(words(row('n3'))).not.toContain('needed');
});

test('a learner shows how far it is, by the bytes of its snapshot', () => {
  show(learner);
  expect(words(row('n4'))).toContain('snapshot 25 %, 1.5 KiB to go');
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
  expect(button('Demote n2').title).toBe(
    'An earlier change of the membership is not committed yet.',
  );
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

test('a change shows the progress that the nodes report', async () => {
  const members = [...three, member('n4')];
  const services = show({
    n1: { words: leading('n1', { members, configurationIndex: 11 }) },
    n4: {},
  });
  await services.membership.change([{ type: 'promote', id: 'n4' }]);
  const request = await region('Your changes').findByText(/^Promote n4/);
  expect(words(request.closest('li'))).toContain('at index 11, known to 1 of 4 nodes');
});

test('a refused change shows the reason', async () => {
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
  await services.membership.change([{ type: 'remove', id: 'n1' }]);
  const refusal = await region('Your changes').findByRole('status');
  expect(words(refusal)).toBe('the cluster would be left without a voter. Nothing was changed.');
});

async function check(address: string): Promise<void> {
  await fireEvent.click(button('Add a node…'));
  await fireEvent.input(screen.getByLabelText('Peer address of a node that runs elsewhere'), {
    target: { value: address },
  });
  await fireEvent.click(button('Check'));
}

test('the dialog shows which node answers at an address before it joins', async () => {
  answers['/probe'] = () =>
    Response.json({ id: 'n7', clusterId: null, incarnation: 'i7', url: null });
  show();
  await check('10.0.0.7:9000');
  expect(await screen.findByText(/^n7 answers\. It belongs to no cluster/)).toBeTruthy();
  await fireEvent.click(screen.getByLabelText(/^Keep as learner/));
  await fireEvent.click(button('Join n7'));
  expect(asked[1]).toContain('"changes":[{"type":"add","id":"n7","address":"10.0.0.7:9000"');
  expect(asked[1]).toContain('"learner":true');
});

test('a node of another cluster cannot join, and the dialog says what to do', async () => {
  answers['/probe'] = () =>
    Response.json({ id: 'n7', clusterId: 'another', incarnation: 'i7', url: null });
  show();
  await check('10.0.0.7:9000');
  expect(await screen.findByText(/Empty its volume/)).toBeTruthy();
  expect(screen.queryByRole('button', { name: 'Join n7' })).toBeNull();
});

test('an invalid address is not sent', async () => {
  show();
  await check('somewhere');
  expect(screen.getByText('Enter host:port, for example 10.0.0.4:9000.')).toBeTruthy();
  expect(asked).toEqual([]);
});

test('several changes are sent as one, after a dialog that names who joins and who leaves', async () => {
  const services = show({ n4: { words: blank('n4') } });
  const choose = (id: string, value: string) =>
    fireEvent.change(screen.getByLabelText(`New role of ${id}`), { target: { value } });
  await fireEvent.click(button('Change members…'));
  await choose('n2', 'out');
  await choose('n4', 'voter-now');
  expect(words(document.querySelector('[data-field="draft"]'))).toBe(
    'Add n4, promote n4 and remove n2. More than one voter changes: until the change is committed, each decision needs a majority of the old and of the new voters.',
  );
  await fireEvent.click(button('Change the membership'));
  renderWith(services, ConfirmDialog, { asked: services.confirmation.asked! });
  const dialog = within(screen.getByRole('dialog'));
  expect(dialog.getByText(/^Add n4, promote n4 and remove n2/)).toBeTruthy();
  expect(dialog.getByRole('row', { name: 'Voters n1, n2, n3 n1, n3, n4' })).toBeTruthy();
  await fireEvent.click(button('Change it'));
  expect(asked).toEqual([
    'http://localhost:8000/members/changes {"changes":[{"type":"add","id":"n4","address":"127.0.0.1:9003"},{"type":"promote","id":"n4"},{"type":"remove","id":"n2"}],"expectedIndex":5}',
  ]);
});

test('without a cluster one node can be made the first member', () => {
  show({
    n1: { words: blank('n1') },
    n2: { words: blank('n2') },
    n3: { words: blank('n3') },
  });
  expect(screen.getAllByText(/^No cluster yet/).length).toBeGreaterThan(0);
  expect(button('Make n2 the first member')).toBeTruthy();
});

test('while the page shows the past nothing can be changed', () => {
  const services = servicesSeeing(observed());
  services.playhead.seek(now - 5_000);
  renderWith(services, Nodes, {});
  expect(button('Remove n2')).toHaveProperty('disabled', true);
  expect(button('Add a node…')).toHaveProperty('disabled', true);
});
