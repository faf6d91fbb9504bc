import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { configuration, fakeFleet } from '../../test/fixtures.js';
import { followMembership } from './follow-membership.js';
import type { Fleet } from './fleet.js';
import type { Status } from './node-client.js';

const both = configuration(5, ['n1', 'n2']);
const without = configuration(7, ['n1']);

it.each<[string, boolean, Status[]]>([
  ['a later configuration lacks it', true, [both, without]],
  ['a lagging node still lists it afterwards', true, [both, without, both]],
  ['it has never been a member', false, [without]],
  ['the change is not committed', false, [both, { ...without, configurationCommitted: false }]],
  ['a joint configuration still has it', false, [both, { ...without, outgoing: both.members }]],
  ['an earlier configuration lacks it', false, [both, configuration(1, ['n1'])]],
  ['another cluster lacks it', false, [both, { ...without, clusterId: 'other' }]],
  ['it has joined again', false, [both, without, configuration(9, ['n1', 'n2'])]],
])('when %s, a node is stored as removed: %s', async (_, isRemoved, statuses) => {
  const { fleet, data } = await fakeFleet(2);
  for (const status of statuses) fleet.setConfiguration(status);
  expect(data.load()[1]?.membership?.removed ?? false).toBe(isRemoved);
});

it('treats a removed node as a new one after it has been wiped', async () => {
  const { fleet } = await fakeFleet(2);
  for (const status of [both, without]) fleet.setConfiguration(status);
  expect(await fleet.perform('n2', 'wipe')).not.toHaveProperty('removed');
});

/** Makes the nodes appear to run, with these statuses in their order. */
function report(fleet: Fleet, statuses: Status[]): void {
  for (const [at, status] of statuses.entries()) {
    const node = fleet.nodes[at]!;
    vi.spyOn(node, 'state', 'get').mockReturnValue('running');
    vi.spyOn(node.client, 'status').mockResolvedValue({ ...status, id: node.id });
  }
}

it.each([
  [true, 'c'],
  [false, 'other'],
])(
  'without a stored membership, trusts a removal that the node reports: %s in cluster %s',
  async (isRemoved, clusterId) => {
    const { fleet, data } = await fakeFleet(2);
    report(fleet, [without, { ...both, clusterId, removed: true }]);
    await followMembership(fleet, AbortSignal.abort());
    expect(data.load()[1]?.membership?.removed ?? false).toBe(isRemoved);
  },
);

it.each([
  ['ignores a cluster that a recovery has replaced', 'new', 'new'],
  ['follows a cluster whose recovery was interrupted', 'old', 'old'],
])('%s, which has the higher index', async (_, inVolume, followed) => {
  const { fleet, data } = await fakeFleet(2);
  const volume = data.volumeOf('n1');
  mkdirSync(volume, { recursive: true });
  writeFileSync(join(volume, 'identity.json'), JSON.stringify({ clusterId: inVolume }));
  writeFileSync(join(volume, 'recoveries.jsonl'), '{"clusterId":"old"}\n');
  report(fleet, [
    { ...configuration(5, ['n1']), clusterId: 'new' },
    { ...configuration(9, ['n1', 'n2']), clusterId: 'old' },
  ]);
  await followMembership(fleet, AbortSignal.abort());
  expect(data.load()[0]?.membership?.clusterId).toBe(followed);
});

it('gives a new node no address that a removed node still dials', async () => {
  const { fleet } = await fakeFleet(3);
  const address = `127.0.0.1:${fleet.nodes[2]!.place.raftPort}`;
  await fleet.forget('n3');
  const members = [{ id: 'n3', address, role: 'voter' as const, url: null }];
  report(fleet, [without, { ...both, members, removed: true }]);
  expect(await fleet.add()).toMatchObject({ id: 'n4' });
});

it.each<[string, (fleet: Fleet) => void]>([
  ['that has just joined', (fleet) => report(fleet, [both])],
  ['that is leaving', (fleet) => report(fleet, [{ ...without, outgoing: both.members }])],
  ['while no local node runs', (fleet) => fleet.setConfiguration(both)],
])('skips the id of a member without an HTTP address %s', async (_, addMember) => {
  const { fleet } = await fakeFleet(1);
  addMember(fleet);
  expect(await fleet.add()).toMatchObject({ id: 'n3' });
});
