import { hash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/client';
import type { Comparison } from '@quorate/contract';
import { readBackup } from '@quorate/raft';
import { eventually, temporaryFolder, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it, onTestFinished } from 'vitest';
import { commandsIn, paste } from './advice.js';
import { startCustomCluster, Texts } from './custom-cluster.js';
import { containing } from './fixtures.js';
import { quorateAt } from './quorate.js';

const older = await olderProgram();

class Names extends Texts {
  readonly raftExtensions = { features: ['nicknames'] };
}

/** Three nodes, of which only n2 keeps the case of a name. */
async function mixedReleases() {
  const machineOf = (id: string) => new Names((name) => (id === 'n2' ? name : name.toLowerCase()));
  const cluster = await startCustomCluster(machineOf);
  onTestFinished(cluster.close);
  return cluster;
}

it('`compare` names the replica that differs, and its advice saves that replica’s state', async () => {
  const { urls, quorate, add } = await mixedReleases();
  await add('lower');
  const equal = { code: 0, output: containing('is equal on n1, n2, n3.'), errors: '' };
  expect(await quorate('compare')).toMatchObject(equal);

  await add('MiXed');
  const { code, output, errors } = await quorate('compare');
  expect({ code, output }).toEqual({
    code: 1,
    output: containing('one state on n1, n3; another on n2.'),
  });
  const hashOf = (text: string) => hash('sha256', text).slice(0, 16);
  const [lower, mixed] = [hashOf('lowermixed'), hashOf('lowerMiXed')];
  expect(output).toContain(`NODE  HASH\nn1    ${lower}\nn2    ${mixed}\nn3    ${lower}\n`);
  const dir = temporaryFolder(onTestFinished);
  const backUp = commandsIn(errors).find((command) => command.startsWith('quorate snapshot'))!;
  await paste(backUp.replace('URL', urls[1]!), dir);
  const saved = new Names();
  await readBackup(createReadStream(join(dir, 'FILE')), saved.restore());
  expect(saved.all).toEqual(['lower', 'MiXed']);
});

/** Counts its snapshots, and does not finish one while it is held. */
class Held extends Texts {
  isHeld = false;
  snapshots = 0;

  override *snapshot(): Generator<Uint8Array> {
    this.snapshots++;
    while (this.isHeld) yield new Uint8Array();
    yield* super.snapshot();
  }
}

it('`compare` waits for a busy member until its timeout, and does not succeed without it', async () => {
  const [free, busy] = [new Held(), new Held(() => 'wrong')];
  const machines: Record<string, Texts> = { n1: free, n2: busy, n3: new Texts() };
  const { urls, quorate, add, close } = await startCustomCluster((id) => machines[id]!);
  onTestFinished(close);
  const { index } = await add('right');
  busy.isHeld = true;
  const holding = fetch(`${urls[1]}/hash?index=${index}`);
  await until('n2 reads its state', () => busy.snapshots > 0);
  expect(await quorateAt(urls[0]!, ['compare', '--timeout=5s'])).toMatchObject({
    code: 1,
    output: containing('n1, n3 agree.'),
    errors: containing('n2 was not compared: It was busy'),
  });

  free.snapshots = 0;
  const comparing = quorate('compare');
  await until('the usual attempts are used up', () => free.snapshots > 6);
  busy.isHeld = false;
  await success(holding);
  expect(await comparing).toMatchObject({ code: 1, output: containing('another on n2.') });
}, 300_000);

it('`status` names the application’s enabled features', async () => {
  const { quorate } = await mixedReleases();
  await eventually(async () => expect((await quorate('status')).output).toContain('nicknames'));
});

it('`compare` finds the store equal beside the previous release and under load, and fails if a member is down', async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 3);
  const [n1, n2, n3] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  const current = n3.program;
  n3.program = older;
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.form();
  const db = connect([n1.url, n2.url], { timeoutMs: 100_000 });
  onTestFinished(() => db.close());
  await db.lock('job', () => db.set('a', 'b', { ttlMs: 600_000 }));
  const equal = { code: 0, output: containing('is equal on n1, n2, n3.'), errors: '' };
  expect(await quorateAt(n1.url, ['compare'])).toMatchObject(equal);

  await success(n3.fetch('/snapshot', { method: 'POST' }));
  await n3.stop();
  n3.program = current;
  await n3.start();
  const stop = new AbortController();
  const writing = (async () => {
    while (!stop.signal.aborted) await db.increment('count');
  })();
  await until('all three members are compared', async () => {
    const { output } = await quorateAt(n1.url, ['compare', '--json']);
    const { verdict, members } = JSON.parse(output) as Comparison;
    expect(verdict).not.toBe('different');
    return members.every((member) => 'hash' in member);
  });
  stop.abort();
  await writing;

  await n3.stop();
  expect(await quorateAt(n1.url, ['compare'])).toMatchObject({
    code: 1,
    output: expect.stringMatching(/Not all members could be compared.* n1, n2 agree/) as string,
    errors: containing('n3 was not compared: No response'),
  });
  await n2.stop();
  expect(await quorateAt(n1.url, ['compare'])).toMatchObject({
    code: 1,
    output: containing('Not all members could be compared.\n'),
    errors: containing('n2 was not compared: No response'),
  });
}, 300_000);
