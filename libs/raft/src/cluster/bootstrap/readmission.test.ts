import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import type { Member } from '../../core/configuration.js';
import type { RaftCore } from '../../core/raft-core.js';
import { schedulerOf, systemClock } from '../../driver/clock.js';
import type { Driver } from '../../driver/driver.js';
import type { LocalIdentity } from '../../transport/hello-parts.js';
import { Readmission } from './readmission.js';
import type { Reply } from './rule.js';

const member = (id: string): Member => ({
  id,
  address: `${id}:1`,
  incarnation: `${id}-old`,
  role: 'voter',
  promote: false,
  attributes: {},
});
const members = ['n1', 'n2', 'n3'].map(member);

/** n3 with a new volume. */
const emptied: LocalIdentity = {
  nodeId: 'n3',
  incarnation: 'n3-new',
  address: 'n3-new:1',
  clusterId: null,
  attributes: {},
  founding: { initialMembers: members, contactedBy: 'c1' },
};

interface Situation {
  readonly leader?: string | null;
  readonly connected?: boolean;
  /** The role that the configuration records for n3. */
  readonly recorded?: Partial<Pick<Member, 'role' | 'promote'>>;
  /** The reply at the recorded address of n3. */
  readonly answering?: Reply;
}

/** Records what n1 does when another node probes it. */
function setup({
  leader = 'n1',
  connected = false,
  recorded = {},
  answering = { identity: emptied },
}: Situation = {}) {
  const done: string[] = [];
  const configured = members.map((one) => (one.id === 'n3' ? { ...one, ...recorded } : one));
  const driver: Partial<Driver> = {
    id: 'n1',
    clock: schedulerOf(systemClock),
    core: {
      leader,
      configuration: { index: 4, members: configured, outgoing: null },
    } as unknown as RaftCore,
    tell: (event) => {
      if (event.type === 'not-taken-back') done.push(`refuse ${event.peer}: ${event.reason}`);
    },
  };
  const peers = { isConnected: () => connected, probe: () => Promise.resolve(answering) };
  const readmission = new Readmission(driver as Driver, { clusterId: 'c1' }, peers, {
    add: ({ id, address, learner }, options) => {
      const role = learner ? ' as a permanent learner' : '';
      done.push(`add ${id} at ${address} to configuration ${options?.expectedIndex}${role}`);
      return Promise.resolve({ index: 5, term: 1 });
    },
  });
  const asked = async (from = emptied) => {
    readmission.greeted(from, null);
    await setImmediate();
  };
  return { done, asked };
}

const replaced = 'add n3 at n3-new:1 to configuration 4';

it('a leader adds a member again that probes it with a new volume', async () => {
  const { done, asked } = setup();
  await asked();
  expect(done).toEqual([replaced]);
});

it.each([
  ['a permanent learner stays one', false, `${replaced} as a permanent learner`],
  ['a learner that awaited its promotion is still promoted', true, replaced],
])('with a new volume, %s', async (_, promote, expected) => {
  const { done, asked } = setup({ recorded: { role: 'learner', promote } });
  await asked();
  expect(done).toEqual([expected]);
});

it('a follower requests the same only after several probes, so that the leader can act first', async () => {
  const { done, asked } = setup({ leader: 'n2' });
  for (let i = 0; i < 3; i++) await asked();
  expect(done).toEqual([]);
  await asked();
  expect(done).toEqual([replaced]);
});

it('a follower does not add a member again while there is no leader', async () => {
  const { done, asked } = setup({ leader: null });
  for (let i = 0; i < 10; i++) await asked();
  expect(done).toEqual([]);
});

it.each([
  ['is connected', { connected: true }],
  ['answers', { answering: { identity: { ...emptied, incarnation: 'n3-old' } } }],
])('does not replace a member whose old volume %s', async (_, situation) => {
  const { done, asked } = setup(situation);
  await asked();
  expect(done).toEqual([expect.stringContaining('refuse n3: n3 still runs')]);
});

it.each([
  ['is not a member', { nodeId: 'n4' }],
  ['still has its volume', { incarnation: 'n3-old' }],
  ['has joined a cluster', { clusterId: 'c2' }],
  ['has no list', { founding: { initialMembers: [], contactedBy: null } }],
])('does not add a node again that %s', async (_, difference) => {
  const { done, asked } = setup();
  await asked({ ...emptied, ...difference });
  expect(done).toEqual([]);
});
