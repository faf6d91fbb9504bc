import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it } from 'vitest';
import { quorateAt } from './quorate.js';

it.each(['remove', 'demote'])(
  '`members %s` warns that the leader may leave voters that cannot reach each other',
  async (command) => {
    await using cluster = await Cluster.start(HostedNode, 4, { RAFT_ELECTION_MS: '3000-6000' });
    const leader = await cluster.settled();
    const follower = cluster.nodes.find((node) => node !== leader)!;
    const change = ({ id }: HostedNode) => quorateAt(leader.url, ['members', command, id]);
    expect(await change(follower)).toMatchObject({ code: 0, errors: '' });
    const { code, errors } = await change(leader);
    expect(code).toBe(0);
    expect(errors).toMatch(`warning: ${leader.id} is the leader. If the other voters cannot reach`);
  },
);
