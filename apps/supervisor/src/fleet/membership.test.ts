import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { configuration, fakeFleet, fakeNode, fleetIn } from '../../test/fixtures.js';
import type { DataDirectory } from '../data/data-directory.js';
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

function fillVolume(data: DataDirectory, id: string, identity = '{"clusterId":"c"}'): void {
  mkdirSync(data.volumeOf(id), { recursive: true });
  writeFileSync(join(data.volumeOf(id), 'identity.json'), identity);
}

/** Gives the members the peer addresses of the fleet's nodes. */
function atOwnPorts(status: Status, { nodes }: Fleet): Status {
  const portOf = (id: string) => nodes.find((node) => node.id === id)?.place.raftPort;
  const members = status.members.map((one) => ({ ...one, address: `h:${portOf(one.id)}` }));
  return { ...status, members };
}

const ofFollower = { ...without, role: 'follower' } as const;

it.each<[string, Status[], RegExp]>([
  ['is a member', [both], /n2 is a member/],
  ['is not removed yet', [both, { ...without, configurationCommitted: false }], /n2 is a member/],
  ['joined after a lagging log ends', [both, configuration(1, ['n1'])], /n2 is a member/],
  ['was never reported', [], /may be a member/],
  ['is unknown only to a follower', [ofFollower], /may be a member/],
])('does not delete a stopped node that %s', async (_, statuses, reason) => {
  const { fleet, data } = await fakeFleet(2);
  fillVolume(data, 'n2');
  for (const status of statuses) fleet.setConfiguration(atOwnPorts(status, fleet));
  await expect(fleet.forget('n2')).rejects.toThrow(reason);
  expect(existsSync(data.volumeOf('n2'))).toBe(true);
});

it('does not delete a node whose volume cannot be read', async () => {
  const { fleet, data } = await fakeFleet(2);
  fillVolume(data, 'n2', 'corrupt');
  await expect(fleet.forget('n2')).rejects.toThrow('may be a member');
});

it('does not delete a wiped member after a restart, before any node has reported', async () => {
  const { fleet, data, pids } = await fakeFleet(2);
  fleet.setConfiguration(both);
  pids.release();
  const restarted = await fleetIn(data, fakeNode);
  await expect(restarted.fleet.forget('n2')).rejects.toThrow('n2 is a member');
});

it.each([
  ['was removed after the last poll', [both]],
  ['joined and left between two polls', []],
])('deletes a node that %s', async (_, polled) => {
  const { fleet, data } = await fakeFleet(2);
  fillVolume(data, 'n2');
  for (const status of polled) fleet.setConfiguration(atOwnPorts(status, fleet));
  report(fleet, [without]);
  await fleet.forget('n2');
  expect(existsSync(data.volumeOf('n2'))).toBe(false);
});

it('reports the members of stopped nodes for as long as one of them has the data', async () => {
  const { fleet, data } = await fakeFleet(2);
  fillVolume(data, 'n2');
  fleet.setConfiguration(both);
  expect(fleet.report().configuration?.members).toEqual(both.members);
  await fleet.perform('n2', 'wipe');
  expect(fleet.report().configuration).toBeUndefined();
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
