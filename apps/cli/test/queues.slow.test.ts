import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Client, connect } from '@quorate/client';
import { queue } from '@quorate/queue';
import { hasCounts, startWorker } from '@quorate/queue/test/workers';
import { eventually, temporaryFolder } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { never } from '@quorate/test-kit/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { containing } from './fixtures.js';
import { quorateAt } from './quorate.js';

const folder = temporaryFolder(afterAll);
const [all, some] = ['3f9c'.repeat(12), '71ad'.repeat(12)];
let url: string;
let db: Client;

class GuardedNode extends HostedNode {
  override fetch(path: string, init?: RequestInit): Promise<Response> {
    return super.fetch(path, { ...init, headers: { authorization: `Bearer ${all}` } });
  }
}

beforeAll(async () => {
  const tokens = `operator ${all} ops\nreader:team/ ${some} team\n`;
  for (const [name, text] of Object.entries({ tokens, all, some })) {
    writeFileSync(join(folder, name), text, { mode: 0o600 });
  }
  const cluster = await Cluster.start(GuardedNode, 1, {
    QUORATE_TOKENS_FILE: join(folder, 'tokens'),
  });
  ({ url } = cluster.nodes[0]!);
  db = connect(url, { token: all });
  return () => db.close().then(() => cluster[Symbol.asyncDispose]());
});

const quorate = (line: string, token = 'all') =>
  quorateAt(url, [...line.split(' '), '--token-file', join(folder, token)]);

it('`queues` shows why jobs have failed, and retries or removes them', async () => {
  const mail = queue(db, 'mail');
  for (const id of [1, 2, 3, 4]) await mail.add({ to: 'ann' }, { id });
  const { stop } = startWorker(mail, () => Promise.reject(new Error('550\x1b[2J')), {
    attempts: 1,
  });
  await hasCounts(mail, { failed: 4 });
  await stop();
  await eventually(async () =>
    expect((await quorate('queues')).output).toMatch(/mail +- +quorate +0 +0 +0 +4 +no worker +-/),
  );
  const list = await quorate('queues list mail failed --limit 1');
  expect(list.output).toMatch(/ERROR\n1 +1 +\d+s ago +\{"to":"ann"\} +"550\\u001b\[2J"\n$/);
  expect(list.errors).toContain('more jobs');

  expect((await quorate('queues remove mail')).code).toBe(2);
  expect((await quorate('queues remove mail 1 --all')).code).toBe(2);
  expect((await quorate('queues remove mail 1')).output).toBe('removed 1 job\n');
  expect((await quorate('queues retry mail 1')).code).toBe(3);
  expect((await quorate('queues retry mail 2')).output).toBe('retried 1 job\n');
  expect((await quorate('queues retry mail --all --json')).output).toBe('{"changed":2}\n');
  await hasCounts(mail, { waiting: 3 });
});

it('`queues` cancels or runs a delayed job under a prefix, and names its worker', async () => {
  const hooks = queue(db.withPrefix('app:'), 'hooks');
  for (const id of [1, 2]) await hooks.add(id, { id, delayMs: 3_600_000 });
  startWorker(hooks, never);
  expect(await quorate('queues cancel hooks 1')).toMatchObject({
    code: 3,
    errors: containing('--prefix'),
  });
  await quorate('queues cancel hooks 1 --prefix app:');
  await quorate('queues --prefix app: run hooks 2');
  await hasCounts(hooks, { running: 1 });
  const { output } = await quorate('queues list hooks running --prefix app: --json');
  expect(JSON.parse(output)).toMatchObject({
    data: 2,
    worker: containing(`process ${process.pid}`),
  });
});

it('`queues` takes a name with its prefix, as the dashboard shows it', async () => {
  await queue(db.withPrefix('eu/shop/'), 'bills').add(1, { id: 1 });
  expect((await quorate('queues cancel eu/shop/bills 1')).output).toBe('cancelled 1 job\n');
});

it('`queues` says when it finds no queue', async () => {
  expect((await quorate('queues --prefix shpo')).errors).toContain('No queue was found');
});

it('`queues` shows a limited reader only its own queues, and changes nothing for it', async () => {
  for (const prefix of ['team/', 'other/']) {
    await queue(db.withPrefix(prefix), 'q').add(1, { id: 1 });
  }
  expect((await quorate('queues cancel q 1 --prefix team/', 'some')).code).toBe(1);
  expect((await quorate('queues --prefix other/', 'some')).code).toBe(1);
  const { output } = await quorate('queues --json', 'some');
  expect(JSON.parse(output)).toMatchObject({ prefix: 'team/', waiting: 1, workers: 0 });
});

it('`queues` shows that a queue is paused', async () => {
  await db.set('paused/bullmq/v1/queues/bull:mail/meta', '{"paused":1}');
  expect((await quorate('queues --prefix paused/')).output).toMatch(/PAUSED\nbull:mail .* yes\n/);
});

it('`status` warns about a full prefix, and `queues` does so for the queues under it', async () => {
  for (const prefix of ['full/', 'free/']) await queue(db.withPrefix(prefix), 'q').add(1);
  await db.setLimit('full/', '1B');
  const warning = /'full\/' is full.*quorate limit set full\/ SIZE/;
  await eventually(async () => expect((await quorate('status')).errors).toMatch(warning));
  expect((await quorate('queues --prefix full/')).errors).toMatch(warning);
  expect((await quorate('queues --prefix free/')).errors).toBe('');
});
