import { fireEvent, screen } from '@testing-library/svelte';
import { expect, onTestFinished, test, vi } from 'vitest';
import { observed } from '../../../test/observed.js';
import { renderWith, servicesSeeing } from '../../../test/services.js';
import JoinDialog from './JoinDialog.svelte';

function open({ runsElsewhere = false } = {}) {
  const services = servicesSeeing(observed());
  Object.defineProperty(services.cluster, 'runsElsewhere', { value: runsElsewhere });
  services.actions.find('add-node')!.run();
  expect(services.overlay.open).toBe('join');
  renderWith(services, JoinDialog, {});
  return services;
}

const submit = () => fireEvent.click(screen.getByRole('button', { name: 'Join' }));

/** Submits the address of a node that identifies itself with this id and cluster. */
async function join(address: string, id: string, clusterId: string | null) {
  const bodies: unknown[] = [];
  vi.stubGlobal('fetch', (url: string, { body }: RequestInit) => {
    bodies.push(body);
    const probed = { id, clusterId, incarnation: 'i7', url: null };
    return Promise.resolve(Response.json(url.endsWith('/probe') ? probed : { index: 11, term: 3 }));
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const services = open();
  await fireEvent.click(screen.getByRole('radio', { name: 'Join a running node' }));
  await fireEvent.input(screen.getByLabelText(/^Peer address/), { target: { value: address } });
  await submit();
  return { services, bodies };
}

test('by default, Join starts a new local node', async () => {
  const { membership, overlay } = open();
  const start = vi.spyOn(membership, 'startNode').mockResolvedValue();
  await submit();
  expect(start).toHaveBeenCalledOnce();
  expect(overlay.open).toBeNull();
});

test('a dashboard that can start no nodes asks only for an address', () => {
  open({ runsElsewhere: true });
  expect(screen.queryAllByRole('radio')).toEqual([]);
  expect(screen.getByLabelText(/^Peer address/)).toBeTruthy();
  expect(screen.queryByText(/QUORATE_CHAOS/)).toBeNull();
});

test('the example node can be killed and restarted, and the suggested address is the one that it announces', async () => {
  open();
  await fireEvent.click(screen.getByRole('radio', { name: 'Join a running node' }));
  expect(screen.getByText(/npx quorate node$/).textContent).toMatch(
    /RAFT_SERVER_PORT=9020 .*QUORATE_CHAOS=on /,
  );
  expect(screen.getByLabelText<HTMLInputElement>(/^Peer address/).placeholder).toBe(
    '127.0.0.1:9020',
  );
});

test.each([
  ['a new node', '10.0.0.7:9000', 'n7', null],
  ['a node that was removed', '10.0.0.7:9000', 'n7', 'c1'],
  ['a member with an emptied volume', '127.0.0.1:9001', 'n2', null],
])('%s is joined by its address alone', async (_, address, id, clusterId) => {
  const { services, bodies } = await join(address, id, clusterId);
  await expect.poll(() => services.overlay.open, { timeout: 50_000 }).toBeNull();
  expect(bodies[1]).toBe(`{"changes":[{"type":"add","id":"${id}","address":"${address}"}]}`);
});

test.each([
  ['a member', 'c1', 'n2 is already a member. Nothing was changed.'],
  ['a node of another cluster', 'c2', /^n2 belongs to another cluster\./],
  ['a new node with the id of a member', null, /Start it with an unused RAFT_NODE_ID/],
])('%s is not joined, and the dialog says why', async (_, clusterId, reason) => {
  const { services, bodies } = await join('10.0.0.7:9000', 'n2', clusterId);
  await screen.findByText(reason);
  expect([bodies.length, services.overlay.open]).toEqual([1, 'join']);
});

test('a join that fails after its dialog was closed becomes a notice', async () => {
  const { membership, notices, overlay } = open({ runsElsewhere: true });
  vi.spyOn(membership, 'addAt').mockImplementation(() => {
    overlay.close();
    return Promise.reject(new Error('no peer'));
  });
  await fireEvent.input(screen.getByLabelText(/^Peer address/), { target: { value: 'a:1' } });
  await submit();
  expect(notices.all).toMatchObject([{ notice: { kind: 'failed' } }]);
});
