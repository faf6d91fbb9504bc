import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { Written } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { beforeAll, expect, it, onTestFinished } from 'vitest';

let leader: HostedNode;
let follower: HostedNode;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 2, { QUORATE_CHAOS: 'on' });
  leader = await cluster.settled();
  follower = cluster.nodes.find((node) => node !== leader)!;
  return () => cluster[Symbol.asyncDispose]();
});

async function write(key: string, body = '1'): Promise<number> {
  const put = () => success<Written>(leader.fetch(`/kv/${key}`, { method: 'PUT', body }));
  return (await eventually(put)).index;
}

async function backup() {
  const answer = await follower.fetch('/backup');
  const file = Buffer.from(await answer.arrayBuffer());
  expect([answer.status, answer.headers.get('content-length')]).toEqual([200, String(file.length)]);
  return { file, index: Number(answer.headers.get('quorate-index')) };
}

it('each of many overlapping backups from a slow follower has the write that was answered before it', async () => {
  const delay = {
    peer: leader.id,
    direction: 'in',
    effect: { type: 'delay', ms: 50 },
    owner: 'test',
    ttlMs: 60_000,
  };
  await follower.fetch('/faults', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(delay),
  });
  onTestFinished(async () => {
    await follower.fetch('/faults', { method: 'DELETE' });
  });
  const checks: Promise<boolean>[] = [];
  for (let n = 10; n < 25; n++) {
    const written = await write(`key-${n}`);
    checks.push(backup().then(({ file, index }) => index >= written && file.includes(`key-${n}`)));
  }
  expect(await Promise.all(checks)).not.toContain(false);
});

it('simultaneous requests for a backup share one snapshot', async () => {
  const taken = async () =>
    Number(
      /^quorate_snapshots_taken_total (\d+)/m.exec(
        await (await follower.fetch('/metrics')).text(),
      )![1],
    );
  await write('shared');
  const before = await taken();
  await Promise.all(Array.from({ length: 10 }, backup));
  expect(await taken()).toBe(before + 1);
});

it('keeps no snapshot for a client that has left, or has asked only for the headers', async () => {
  // More than a connection buffers.
  for (let n = 0; n < 12; n++) await write(`large-${n}`, 'x'.repeat(1_000_000));
  const whenItIsTaken = AbortSignal.timeout(10);
  await follower.fetch('/backup', { signal: whenItIsTaken }).catch(() => null);
  await (await follower.fetch('/backup')).body!.cancel();
  const { headers } = await follower.fetch('/backup', { method: 'HEAD' });
  expect(Number(headers.get('content-length'))).toBeGreaterThan(12_000_000);

  const stored = async () =>
    (await readdir(join(follower.volumeDir, 'snapshots'))).filter((name) =>
      name.endsWith('.snapshot'),
    );
  const old = await stored();
  await leader.fetch('/kv?prefix=large-', { method: 'DELETE' });
  await until('newer snapshots have replaced the old ones', async () => {
    await write('later');
    await backup();
    return (await stored()).every((name) => !old.includes(name));
  });
});
