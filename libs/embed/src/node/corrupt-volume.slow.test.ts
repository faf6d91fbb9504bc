import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, temporaryFolder, until } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { embed } from '../index.js';

/** Starts a node on a volume with a directory of corrupt files. */
async function start(dir: string, variables: Record<string, string> = {}) {
  const aside = join(dir, 'corrupt-1');
  mkdirSync(aside, { recursive: true });
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const logger = { info: print, warn: print, error: print };
  const app = await embed({ variables: { RAFT_VOLUME_DIR: dir, ...variables }, logger });
  onTestFinished(() => app.close({ timeoutMs: 0 }));
  await app.ready();
  await app.db.set('a', '1');
  const warning = `new, empty cluster. Its old data is in ${aside}.`;
  return { app, hasWarned: () => lines.some((line) => line.includes(warning)) };
}

it('a single node that bootstraps beside corrupt files says where they are, but not after a restart', async () => {
  const dir = temporaryFolder(onTestFinished);
  const first = await start(dir);
  await until('the warning', first.hasWarned);
  await first.app.close();
  expect((await start(dir)).hasWarned()).toBe(false);
});

it('each node that bootstraps beside corrupt files warns, but one that rejoins its cluster does not', async () => {
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(3)];
  const ids = ['n1', 'n2', 'n3'];
  const RAFT_INITIAL_MEMBERS = ids.map((id, n) => `${id}=127.0.0.1:${port + n}`).join();
  const member = (id: string) => start(join(dir, id), { RAFT_NODE_ID: id, RAFT_INITIAL_MEMBERS });
  const nodes = await Promise.all(ids.map(member));
  await until('all warnings', () => nodes.every(({ hasWarned }) => hasWarned()));

  await nodes[2]!.app.close();
  rmSync(join(dir, 'n3'), { recursive: true });
  expect((await member('n3')).hasWarned()).toBe(false);
});
