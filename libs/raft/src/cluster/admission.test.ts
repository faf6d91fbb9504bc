import { describe, expect, it } from 'vitest';
import type { Message } from '../core/message.js';
import { Admission } from './admission.js';
import { ClusterIdentity } from './cluster-identity.js';

const heartbeat: Message = {
  type: 'heartbeat',
  term: 1,
  session: 1,
  commit: 0,
  readPosition: 0,
  sentAt: 0,
  echo: 0,
  known: 0,
  quorumAgeMs: 0,
};
const voteRequest: Message = {
  type: 'vote-request',
  term: 1,
  preVote: false,
  transfer: false,
  lastIndex: 1,
  lastTerm: 1,
};

function setup(
  clusterId: string | null,
  disk: { full: boolean } = { full: false },
  appliedIndex = 0,
) {
  const stored = { nodeId: 'n2', incarnation: 'volume-2', clusterId };
  const adopt = () => (disk.full ? Promise.reject(new Error('full')) : Promise.resolve());
  const identity = new ClusterIdentity(stored, {}, { adopt });
  const told: string[] = [];
  const admission = new Admission(
    identity,
    { appliedIndex, receive: ({ message }) => void told.push(`admit ${message.type}`) },
    { push: ({ type }) => void told.push(`event ${type}`) },
  );
  const receive = async (message: Message, from = 'c1') => {
    admission.received({
      from: 'n1',
      incarnation: 'volume-1',
      clusterId: from,
      protocol: 3,
      message,
    });
    await Promise.resolve().then(() => undefined);
  };
  return { identity, told, receive };
}

describe('Admission', () => {
  it('lets in what comes from the own cluster, and tells of what does not', async () => {
    const { told, receive } = setup('c1');
    await receive(voteRequest);
    await receive(heartbeat, 'c2');
    expect(told).toEqual(['admit vote-request', 'event bad-message']);
  });

  it('makes a blank node a member of the first cluster whose leader calls, stored before it answers', async () => {
    const { identity, told, receive } = setup(null);
    const first = receive(heartbeat);
    expect(told).toEqual([]);
    await Promise.all([first, receive(heartbeat, 'c2')]);
    expect(identity.clusterId).toBe('c1');
    expect(told).toEqual(['event adopted', 'admit heartbeat']);
  });

  it('makes a blank node a member of the cluster of a candidate before it votes', async () => {
    const { identity, told, receive } = setup(null);
    const voting = receive(voteRequest);
    expect(told).toEqual([]);
    await voting;
    expect(identity.clusterId).toBe('c1');
    expect(told).toEqual(['event adopted', 'admit vote-request']);
  });

  it('lets a blank node answer a pre-vote, which makes it no member', async () => {
    const { identity, told, receive } = setup(null);
    await receive({ ...voteRequest, preVote: true });
    expect(identity.clusterId).toBeNull();
    expect(told).toEqual(['admit vote-request']);
  });

  it('lets no other message of a cluster in at a blank node', async () => {
    const { identity, told, receive } = setup(null);
    await receive({ type: 'timeout-now', term: 1, lastIndex: 1 });
    expect(identity.clusterId).toBeNull();
    expect(told).toEqual([]);
  });

  it('tells when the disk refuses, stays blank, and can be adopted later', async () => {
    const disk = { full: true };
    const { identity, told, receive } = setup(null, disk);
    await receive(heartbeat);
    expect(identity.clusterId).toBeNull();
    disk.full = false;
    await receive(heartbeat);
    expect(told).toEqual(['event adoption-failed', 'event adopted', 'admit heartbeat']);
  });
});

it('a restored node joins only a cluster whose log reaches the index of its own data', async () => {
  const { identity, receive } = setup(null, { full: false }, 1000);
  await receive(heartbeat);
  await receive({ ...voteRequest, lastIndex: 999 });
  expect(identity.clusterId).toBeNull();
  await receive({ ...voteRequest, lastIndex: 1001 });
  expect(identity.clusterId).toBe('c1');
});
