import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inMemory, replicate } from '@quorate/raft';
import { expect, onTestFinished, test, vi } from 'vitest';
import { jobs, Stock, use } from './stock.js';

test('the example for typed state runs as a single node', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-stock-'));
  vi.stubEnv('RAFT_VOLUME_DIR', dir);
  onTestFinished(() => (vi.unstubAllEnvs(), rm(dir, { recursive: true })));
  expect(await use()).toBe(3);
});

test('the example for jobs runs both of them', async () => {
  const node = await replicate(new Stock(), inMemory());
  const sendInvoices = vi.fn(() => Promise.resolve());
  await jobs(node, sendInvoices, () => node.close());
  expect(sendInvoices).toHaveBeenCalledOnce();
});
