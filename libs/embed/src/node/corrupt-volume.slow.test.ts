import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { freePorts, temporaryFolder, until } from '@quorate/test-kit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { embed } from '../index.js';

async function start(dir: string, variables: Record<string, string> = {}) {
  const app = await embed({ variables: { RAFT_VOLUME_DIR: dir, ...variables } });
  onTestFinished(() => app.close({ timeoutMs: 0 }));
  return app;
}

/** Leaves a volume as the command in the corruption error does. Returns the reason that a node then gives. */
function moveAside(dir: string): string {
  rmSync(dir, { recursive: true, force: true });
  mkdirSync(join(dir, 'corrupt-1'), { recursive: true });
  return `was moved aside to ${join(dir, 'corrupt-*')}.`;
}

async function threeMembers() {
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(3)];
  const ids = ['n1', 'n2', 'n3'];
  const RAFT_INITIAL_MEMBERS = ids.map((id, n) => `${id}=127.0.0.1:${port + n}`).join();
  const member = (id: string) => start(join(dir, id), { RAFT_NODE_ID: id, RAFT_INITIAL_MEMBERS });
  return { dir, member, all: () => Promise.all(ids.map(member)) };
}

describe('beside corrupt files that were moved aside', () => {
  it('a lone node fails to start, until they have left the volume', async () => {
    const dir = temporaryFolder(onTestFinished);
    const reason = moveAside(dir);
    await expect(start(dir)).rejects.toThrow(reason);
    rmSync(join(dir, 'corrupt-1'), { recursive: true });
    await (await start(dir)).ready();
  });

  it('neither RAFT_BOOTSTRAP nor a call bootstraps a cluster', async () => {
    const dir = temporaryFolder(onTestFinished);
    const reason = moveAside(dir);
    const RAFT_SERVER_PORT = String(await freePorts(1));
    const app = await start(dir, { RAFT_BOOTSTRAP: 'on', RAFT_SERVER_PORT });
    expect(app.unreadiness).toContain(reason);
    await expect(app.node.bootstrap()).rejects.toThrow(reason);
  });

  it('all listed nodes wait and say why, even if the first has no such files', async () => {
    const { dir, all } = await threeMembers();
    const reason = moveAside(join(dir, 'n3'));
    const nodes = await all();
    await until('all say why', () => nodes.every((one) => one.unreadiness?.includes(reason)));
  });

  it('a node rejoins its cluster', async () => {
    const { dir, member, all } = await threeMembers();
    const [n1, , n3] = await all();
    await n1!.ready();
    await n1!.db.set('a', 'kept');
    await n3!.close();
    moveAside(join(dir, 'n3'));
    const returned = await member('n3');
    await returned.ready();
    expect(await returned.db.get('a')).toBe('kept');
  });
});
