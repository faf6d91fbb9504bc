import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { verdictSaid } from '../../../test/said.js';
import { SimulatedCluster } from '../../../test/simulated-cluster.js';
import { ifDown, ifLinks } from '../../actions/what-if/what-if.js';
import { allVoters } from './configuration.js';
import { nodeStateOf } from './node-state.js';

const scenarios = fc.noBias(
  fc.integer({ min: 3, max: 7 }).chain((voters) => {
    const ids = Array.from({ length: voters }, (_, at) => `n${at + 1}`);
    const links = ids.flatMap((from) =>
      ids.filter((to) => to !== from).map((to) => ({ from, to })),
    );
    const partition = fc
      .subarray(ids)
      .map((side) => links.filter(({ from, to }) => side.includes(from) !== side.includes(to)));
    return fc.record({
      voters: fc.constant(voters),
      seed: fc.nat(),
      learners: fc.subarray(ids, { maxLength: Math.min(2, voters - 3) }),
      cuts: fc.oneof(partition, fc.subarray(links, { maxLength: 2 * voters })),
      hidesFaults: fc.boolean(),
      /** Voters whose demotion begins as the links fail. Two of them need a joint configuration. */
      demoted: fc.option(fc.subarray(ids, { minLength: 2, maxLength: 2 }), { freq: 2 }),
      down: fc.subarray(ids, { maxLength: 1 }),
      failing: fc.shuffledSubarray(ids, { minLength: voters }),
    });
  }),
);

function combinations(ids: readonly string[], size: number): string[][] {
  if (size === 0) return [[]];
  return ids.flatMap((id, at) =>
    combinations(ids.slice(at + 1), size - 1).map((rest) => [id, ...rest]),
  );
}

/** Whether a write commits once the elections are over. The verdict must say the same. */
async function commits(cluster: SimulatedCluster): Promise<boolean> {
  await cluster.settle();
  const { health } = cluster.view.verdict;
  const isCommitted = await cluster.write();
  expect(isCommitted ? ['healthy', 'at-risk'] : ['quorum-lost']).toContain(health);
  return isCommitted;
}

test.prop([scenarios, fc.noBias(fc.boolean())], { numRuns: runs(16), endOnFailure: true })(
  'verdict, tolerance and previews say what real nodes do after partitions and failures',
  ({ learners, cuts, hidesFaults, demoted, down, failing, ...setup }, exceedsTolerance) =>
    SimulatedCluster.run(setup, async (cluster) => {
      cluster.hidesFaults = hidesFaults;
      if (learners.length > 0) await cluster.beginDemotion(learners);
      await cluster.advance(300);
      const preview = ifLinks(
        cuts.map((link) => ({ ...link, effect: { type: 'cut' } })),
        cluster.view,
      ).after;
      if (demoted) await cluster.beginDemotion(demoted);
      cluster.cut(cuts);
      cluster.kill(...down);
      const works = await commits(cluster);
      if (!demoted && down.length === 0) expect(preview.outage === null).toBe(works);
      if (!works) return;

      const { view } = cluster;
      const { tolerance } = view.availability;
      const voters = failing.filter(
        (id) => allVoters(view.configuration).includes(id) && !down.includes(id),
      );
      const fatal = combinations(voters, tolerance + 1).find(
        (ids) => ifDown(view, ids).after.outage !== null,
      );
      expect(fatal).toBeDefined();
      // A follower whose answers are lost still gets the next few entries. The tolerance does not rely on that.
      const isOneWay = cuts.some(
        (cut) => !cuts.some(({ from, to }) => from === cut.to && to === cut.from),
      );
      if (
        exceedsTolerance &&
        isOneWay &&
        ifDown(view, fatal!).after.outage?.kind === 'logs-behind'
      ) {
        return;
      }
      cluster.kill(...(exceedsTolerance ? fatal! : voters.slice(0, tolerance)));
      expect(await commits(cluster)).toBe(!exceedsTolerance);
    }),
);

test.each([
  ['injected faults', false],
  ['closed connections', true],
])('four voters that %s split in halves have lost the quorum', (_, hidesFaults) =>
  SimulatedCluster.run({ voters: 4 }, async (cluster) => {
    cluster.hidesFaults = hidesFaults;
    cluster.isolate('n1', 'n2');
    expect(await commits(cluster)).toBe(false);
    expect(verdictSaid(cluster.view)).toMatchObject({
      headline: 'Quorum lost: the network is partitioned into n1, n2 | n3, n4.',
      tolerance: -1,
    });
    expect(cluster.view.availability.working).toHaveLength(2);
  }),
);

const followersOf = ({ ids, leader }: SimulatedCluster) =>
  ids.filter((id) => id !== leader.status.id);

test('a joint configuration has lost the quorum without a majority of its new voters', () =>
  SimulatedCluster.run({ voters: 5 }, async (cluster) => {
    const followers = followersOf(cluster);
    await cluster.beginDemotion(followers.slice(2));
    cluster.kill(...followers.slice(0, 2));
    expect(await commits(cluster)).toBe(false);
    expect(verdictSaid(cluster.view).headline).toBe(
      'Quorum lost: 1 of 3 new voters available, 2 needed.',
    );
  }));

test('the only node that reaches a majority cannot lead with an old log', () =>
  SimulatedCluster.run({ voters: 5 }, async (cluster) => {
    const [hub = ''] = followersOf(cluster);
    const others = cluster.ids.filter((id) => id !== hub);
    cluster.isolate(hub);
    await cluster.write();
    cluster.kill(cluster.leader.status.id);
    cluster.heal();
    cluster.cut(
      others.flatMap((from) => others.filter((to) => to !== from).map((to) => ({ from, to }))),
    );
    expect(await commits(cluster)).toBe(false);
    expect(cluster.view.availability.outage).toEqual({ kind: 'logs-behind', nodes: [hub] });
  }));

test('late reports are no outage, whichever nodes they are from', () =>
  SimulatedCluster.run({ voters: 3 }, async (cluster) => {
    const roles = () => cluster.view.nodes.map((node) => nodeStateOf(node).word);
    const before = roles();
    for (const id of cluster.ids) {
      await cluster.advance(2_500, [id]);
      expect(cluster.view.verdict).toMatchObject({ health: 'healthy', tolerance: 1 });
      expect(roles()).toEqual(before);
    }
    await cluster.advance(2_500, []);
    expect(cluster.view.verdict).toMatchObject({ headline: { kind: 'late' }, tolerance: null });
  }));
