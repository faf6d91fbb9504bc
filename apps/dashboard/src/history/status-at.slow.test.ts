import { fc, runs, test } from '@quorate/test-kit/properties';
import { assert, expect } from 'vitest';
import { SimulatedCluster } from '../../test/simulated-cluster.js';
import { status } from '../../test/fixtures.js';
import { Recorded } from '../../test/recorded.js';
import type { ClusterView } from './cluster/cluster-view.js';

function rolesAt(recorded: Recorded, ms: number) {
  const view = recorded.history.viewAt(recorded.t(ms));
  const roles = view.nodes.map((node) => `${node.status?.role} ${node.status?.term}`);
  const { leadership, verdict } = view;
  return { roles, leader: leadership.leader, term: leadership.term, health: verdict.health };
}

test('a view has the role that the last event reports, before a status does', () => {
  const recorded = new Recorded();
  recorded.event('n2', 10, 'role-changed', { role: 'candidate', term: 4 });
  recorded.event('n2', 20, 'role-changed', { role: 'leader', term: 4 });
  expect(rolesAt(recorded, 9).roles[1]).toBe('follower 3');
  expect(rolesAt(recorded, 10).roles[1]).toBe('candidate 4');
  expect(rolesAt(recorded, 20)).toMatchObject({ leader: 'n2', term: 4 });
});

test('the verdict names the new leader as soon as it has won, before its followers know it', () => {
  const recorded = new Recorded();
  recorded.event('n2', 20, 'role-changed', { role: 'leader', term: 4 });
  recorded.event('n2', 20, 'leader-changed', { leader: 'n2', term: 4 });
  expect(recorded.history.viewAt(recorded.t(25)).verdict.reasons).toEqual([
    { kind: 'elected', leader: 'n2', term: 4 },
  ]);
  recorded.event('n3', 30, 'leader-changed', { leader: 'n2', term: 4 });
  expect(rolesAt(recorded, 30)).toMatchObject({ leader: 'n2', term: 4, health: 'healthy' });
});

test('an event from before the status changes nothing', () => {
  const recorded = new Recorded();
  recorded.event('n2', 10, 'role-changed', { role: 'candidate', term: 4 });
  recorded.frame('n2', 15, status('n2', { term: 5 }));
  expect(rolesAt(recorded, 20).roles[1]).toBe('follower 5');
});

test('a term never decreases, whatever the order in which reports arrive', () => {
  const recorded = new Recorded().frame('n2', 0, status('n2', { term: 5 }));
  recorded.event('n2', 10, 'role-changed', { role: 'candidate', term: 4 });
  expect(rolesAt(recorded, 20).roles[1]).toBe('follower 5');
});

test('a status that arrives late does not undo a commit that the trace has reported', () => {
  const recorded = new Recorded().trace('n2', 10, {
    kind: 'mark',
    last: 11,
    durable: 11,
    commit: 11,
    applied: 11,
  });
  const { history } = recorded;
  const frame = { ...history.of('n2').frames.last!.frame, at: recorded.t(5) };
  history.take({ t: recorded.t(20), kind: 'frame', node: 'n2', frame });
  expect(
    [9, 10, 20].map((ms) => history.viewAt(recorded.t(ms)).nodes[1]?.status?.commitIndex),
  ).toEqual([10, 11, 11]);
});

/** Checks views in the order of their times. */
function expectPossibleIndexes(views: readonly ClusterView[]): void {
  const commits = new Map<string, number>();
  for (const { nodes } of views) {
    const leader = nodes.find(({ leads }) => leads)?.status;
    for (const { id, term, lastTerm, lastIndex, commitIndex, appliedIndex } of nodes.flatMap(
      (node) => node.status ?? [],
    )) {
      const before = commits.get(id) ?? 0;
      commits.set(id, commitIndex);
      assert(
        before <= commitIndex && appliedIndex <= commitIndex && commitIndex <= lastIndex,
        `indexes of ${id}`,
      );
      if (leader?.term !== term || lastTerm !== term) continue;
      assert(
        lastIndex <= leader.lastIndex && commitIndex <= Math.max(before, leader.commitIndex),
        `${id} is ahead of its leader`,
      );
    }
  }
}

const reports = fc.array(fc.subarray(['n1', 'n2', 'n3']), { minLength: 30, maxLength: 30 });

test.prop([fc.nat(), reports, fc.nat(15), fc.boolean()], { numRuns: runs(8), endOnFailure: true })(
  'whenever nodes report, no follower is ahead of its leader and no commit index goes back, live and in replay',
  (seed, reporting, changeAt, isKilled) =>
    SimulatedCluster.run({ voters: 3, seed }, async (cluster) => {
      const from = Date.now();
      const live: ClusterView[] = [];
      for (const [step, ids] of reporting.entries()) {
        if (step === changeAt && isKilled) cluster.kill(cluster.leader.status.id);
        else if (step === changeAt) void cluster.leader.transferLeadership();
        await cluster.write(30, ids);
        live.push(cluster.view);
      }
      expectPossibleIndexes(live);
      expectPossibleIndexes(
        Array.from({ length: 300 }, (_, at) => cluster.history.viewAt(from + 3 * at)),
      );
    }),
);
