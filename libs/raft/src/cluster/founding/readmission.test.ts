import { expect, it } from 'vitest';
import type { Member } from '../../core/configuration.js';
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
  clusterId: null,
  attributes: {},
  founding: { initialMembers: members, contactedBy: 'c1' },
};

interface Situation {
  readonly leader?: string | null;
  readonly connected?: boolean;
  /** The reply at the recorded address of n3. */
  readonly answering?: Reply;
}

/** Records what n1 does when another node probes it. */
function setup({
  leader = 'n1',
  connected = false,
  answering = { identity: emptied },
}: Situation = {}) {
  const done: string[] = [];
  const readmission = new Readmission('n1', {
    clusterId: () => 'c1',
    configuration: () => ({ index: 4, members, outgoing: null }),
    leader: () => leader,
    isConnected: () => connected,
    probe: (_, answer) => answer(answering),
    replace: ({ id }, by, { index }, end) => {
      done.push(`replace ${id} by ${by.incarnation} in configuration ${index}`);
      end(null);
    },
    takesBack: () => undefined,
    refuses: (id, reason) => done.push(`refuse ${id}: ${reason}`),
  });
  return { done, asked: (from = emptied) => readmission.greeted(from, null) };
}

const replaced = 'replace n3 by n3-new in configuration 4';

it('a leader adds a member again that probes it with a new volume', () => {
  const { done, asked } = setup();
  asked();
  expect(done).toEqual([replaced]);
});

it('a follower requests the same only after several probes, so that the leader can act first', () => {
  const { done, asked } = setup({ leader: 'n2' });
  for (let i = 0; i < 3; i++) asked();
  expect(done).toEqual([]);
  asked();
  expect(done).toEqual([replaced]);
});

it('a follower does not add a member again while there is no leader', () => {
  const { done, asked } = setup({ leader: null });
  for (let i = 0; i < 10; i++) asked();
  expect(done).toEqual([]);
});

it.each([
  ['is connected', { connected: true }],
  ['answers', { answering: { identity: { ...emptied, incarnation: 'n3-old' } } }],
])('does not replace a member whose old volume %s', (_, situation) => {
  const { done, asked } = setup(situation);
  asked();
  expect(done).toEqual([expect.stringContaining('refuse n3: n3 still runs')]);
});

it.each([
  ['is not a member', { nodeId: 'n4' }],
  ['still has its volume', { incarnation: 'n3-old' }],
  ['has joined a cluster', { clusterId: 'c2' }],
  ['has no list', { founding: { initialMembers: [], contactedBy: null } }],
])('does not add a node again that %s', (_, difference) => {
  const { done, asked } = setup();
  asked({ ...emptied, ...difference });
  expect(done).toEqual([]);
});
