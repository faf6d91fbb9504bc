import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished } from 'vitest';
import { containing } from './fixtures.js';
import { quorateAt } from './quorate.js';

it('`status` and the metrics name a member with other tokens, and one without any', async () => {
  const shared = '3f9c'.repeat(8);
  const authorization = `Bearer ${shared}`;
  class GuardedNode extends HostedNode {
    override fetch(path: string, init?: RequestInit): Promise<Response> {
      return super.fetch(path, { ...init, headers: { authorization } });
    }
  }
  const folder = temporaryFolder(onTestFinished);
  const fileWith = (name: string, token: string) => {
    writeFileSync(
      join(folder, name),
      `operator ${shared} ops\nwriter ${token}-token-0123456789abcdef012345678 billing\n`,
    );
    return join(folder, name);
  };
  const env = { QUORATE_TOKENS_FILE: fileWith('tokens', 'new') };
  await using cluster = await Cluster.start(GuardedNode, 4, env);
  const [n1, n2, n3, n4] = cluster.nodes as [HostedNode, HostedNode, HostedNode, HostedNode];
  const restart = async (node: HostedNode, more = {}) => {
    await node.stop();
    await node.start(more);
  };
  await restart(n2, { QUORATE_TOKENS_FILE: fileWith('forgotten', 'old') });
  await restart(n3, { QUORATE_TOKENS_FILE: undefined });

  writeFileSync(join(folder, 'token'), shared);
  await eventually(async () => {
    const { errors, code } = await quorateAt(n4.url, ['status', `--token-file=${folder}/token`]);
    expect(code).toBe(0);
    expect(errors.split('\n')).toEqual([
      containing('n2 has different tokens from n1, n4,'),
      containing('n3 has no tokens'),
      '',
    ]);
  });
  const differences = async () =>
    (await (await n1.fetch('/metrics')).text()).match(/(?<=^quorate_peer_tokens_differ).*/gm);
  await eventually(async () => {
    expect(await differences()).toEqual(['{peer="n2"} 1', '{peer="n3"} 1', '{peer="n4"} 0']);
  });

  await n2.stop();
  await eventually(async () => {
    expect(await differences()).toEqual(['{peer="n3"} 1', '{peer="n4"} 0']);
  });
});
