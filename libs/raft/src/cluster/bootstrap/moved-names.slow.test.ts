import { expect, it } from 'vitest';
import { quietMs } from '../../driver/options.js';
import {
  eventsOf,
  listOf,
  quickElections,
  TestCluster,
  untilReady,
  word,
} from '../../node/test/cluster.js';

const initialMembers = listOf('n1', 'n2', 'n3');
const patience = { timeout: 50_000 };

/** Three empty nodes have seen a running cluster under the listed names. Then all names have moved to them. */
async function withMovedNames(cluster: TestCluster, foundingWaitMs: number) {
  const old = await cluster.form(3);
  await old[0].node.propose(word('kept'));
  const names = { haveMoved: false };
  const openNew = (id: string) => {
    const transport = cluster.network.transport(`new-${id}:1`);
    const probe = transport.probe.bind(transport);
    transport.probe = (address) => probe(names.haveMoved ? `new-${address}` : address);
    return cluster.open(id, { initialMembers, foundingWaitMs, transport });
  };
  const [founder] = await Promise.all(initialMembers.map(({ id }) => openNew(id)));
  await expect.poll(() => founder!.node.status.awaited, patience).toContain('has not contacted n1');
  names.haveMoved = true;
  return { old, founder: founder!, names, openNew };
}

it('a founder that has met a running cluster bootstraps no second one, says why, and can still join the first', async () => {
  await using cluster = new TestCluster(quickElections);
  const { old, founder, names } = await withMovedNames(cluster, quietMs);
  const isOutcome = ({ type, message }: { type: string; message?: string }) =>
    type === 'founding' || message?.startsWith('No new cluster');
  await expect.poll(() => founder.node.eventsAfter(0).events.some(isOutcome), patience).toBe(true);
  const { why, message } = eventsOf(founder, 'founding-waits').at(-1)!;
  expect(why).toBe('not-a-member');
  expect(message).toMatch(/To keep that cluster's data.*To start an empty cluster/);
  expect(founder.node.unreadiness).toContain(message);

  names.haveMoved = false;
  await old[0].node.close();
  await untilReady(founder);
  expect(await founder.node.read(() => founder.words.list)).toEqual(['kept']);
});

it('a founder that has met a cluster bootstraps an empty one after a restart', async () => {
  await using cluster = new TestCluster(quickElections);
  const { old, founder, openNew } = await withMovedNames(cluster, quietMs);
  await Promise.all([...old, founder].map(({ node }) => node.close()));
  const restarted = await openNew('n1');
  await expect.poll(() => eventsOf(restarted, 'founding'), patience).toHaveLength(1);
});

it('a founder with a shorter wait than the default remembers no cluster', async () => {
  await using cluster = new TestCluster(quickElections);
  const { founder } = await withMovedNames(cluster, 0);
  await expect.poll(() => eventsOf(founder, 'founding'), patience).toHaveLength(1);
});
