import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, readlinkSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { expect, it, onTestFinished, vi } from 'vitest';
import { allFiles, certificateOf, dir, init, pathOf, textOf, useFolder } from './init-folder.js';
import { quorateAt } from './quorate.js';

const recorded = (name: string) => fileURLToPath(new URL(`exports/${name}`, import.meta.url));

/** A TTL counts down, so only its presence is compared. */
const withoutTtls = (lines: string) => lines.replaceAll(/(?<="ttlMs":)\d+/g, '');

it('`import` reads an export of 0.1c, with its text, bytes and TTLs', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const { url } = cluster.nodes[0]!;
  const file = recorded('0.1c.jsonl');
  expect(await quorateAt(url, ['import', file])).toMatchObject({ code: 0 });
  const { output } = await quorateAt(url, ['export']);
  expect(withoutTtls(output)).toBe(withoutTtls(readFileSync(file, 'latin1')));
});

it('`init --update` converts a directory of 0.1c, and keeps its CA, certificates and tokens', async () => {
  useFolder();
  mkdirSync(dir);
  // 0.1c wrote it with `--members n1=n1.example,n2=n2.example`, and then `--add n3=n3.example`.
  execFileSync('tar', ['-xzf', recorded('init-0.1c.tar.gz'), '-C', dir]);
  // The recorded certificates expire.
  vi.setSystemTime(Date.parse(certificateOf('n3').validFrom) + 7 * 24 * 3_600_000);
  onTestFinished(() => void vi.useRealTimers());
  const secrets = Object.entries(allFiles()).filter(([name]) => /(key|pem|tokens?)$/.test(name));

  expect(await init('--update')).toMatchObject({ code: 0, errors: '' });
  expect(allFiles()).toMatchObject(Object.fromEntries(secrets));
  expect(JSON.parse(textOf('cluster.json'))).toMatchObject({ version: 2, retired: [] });
  for (const id of ['n1', 'n2', 'n3']) {
    expect(textOf(`${id}/node.env`)).toContain(
      'RAFT_INITIAL_MEMBERS=n1=n1.example:9000,n2=n2.example:9000,n3=n3.example:9000\n',
    );
    expect(readlinkSync(pathOf(`${id}/tokens`))).toBe(pathOf('tokens'));
  }
});
