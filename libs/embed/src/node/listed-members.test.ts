import type { RaftNode } from '@quorate/raft';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Log } from '../log/log.js';
import { logWarnings } from '../log/log-warnings.js';
import { memberAdvice } from './listed-members.js';

it('a node with an empty volume logs that the list lacks its id', async () => {
  const end = new AbortController();
  onTestFinished(() => end.abort());
  const warnings: string[] = [];
  const log = { warn: (text: string) => void warnings.push(text) };
  for (const id of ['n1', 'n4']) {
    const node = { unreadiness: 'no-leader', status: { id, configuration: { members: [] } } };
    const listed = [{ id: 'n1', address: 'a:9000' }];
    const waiting = node as unknown as RaftNode<unknown>;
    logWarnings(waiting, () => memberAdvice(listed, waiting.status), log as Log, end.signal);
  }
  await vi.waitUntil(() => warnings.length > 0, { timeout: 30_000 });
  expect(warnings).toEqual([expect.stringMatching(/is n4, but RAFT_INITIAL_MEMBERS has only n1/)]);
});
