import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { embed } from '@quorate/embed';
import { freePorts, Program, root, temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { commandsIn, paste } from './advice.js';
import { quorateAt, script } from './quorate.js';

const backup = join(temporaryFolder(afterAll), 'backup.snapshot');
const restore = `quorate restore '${backup}'`;

beforeAll(async () => {
  await using app = await embed({ inMemory: true });
  await app.db.set('a', 'restored');
  await writeFile(backup, app.node.exportSnapshot());
});

/** Restores into the default volume, and returns what the advice for this reader quotes. */
async function adviceFor(reader: string, cwd: string): Promise<string[]> {
  const lines = (await paste(restore, cwd)).split('\n');
  return commandsIn(lines.filter((line) => line.includes(reader)).join());
}

it.each(['n1', 'web'])(
  'the advice of a restore into the default volume gives the embedded node %s the data',
  async (id) => {
    const cwd = temporaryFolder(onTestFinished);
    const named = {
      RAFT_NODE_ID: id,
      RAFT_INITIAL_MEMBERS: `${id}=127.0.0.1:${await freePorts(1)}`,
    };
    const env = id === 'n1' ? {} : named;
    const application = `import { embed } from '${join(root, 'libs/embed/dist/index.js')}';
    const app = await embed();
    await app.ready();
    console.log('a is ' + (await app.db.get('a')));
    await app.close();`;
    await writeFile(join(cwd, 'app.mjs'), application);
    const [folder, variables] = await adviceFor('embedded node', cwd);
    expect(await paste('node app.mjs', cwd, env)).toContain('a is null');

    const report = await paste(
      `mv ${folder} away && ${variables!.replaceAll('n1', id)} ${restore}`,
      cwd,
    );
    expect(report).not.toContain('repeat the restore');
    expect(await paste('node app.mjs', cwd, env)).toContain('a is restored');
  },
);

it('the advice of a restore into the default volume gives the local cluster the data', async () => {
  const [cwd, port] = [temporaryFolder(onTestFinished), await freePorts(7)];
  const ports = ['--port', `${port}`, '--http-port', `${port + 1}`, '--raft-port', `${port + 4}`];
  async function startAndRead() {
    await using cluster = Program.node([script, 'start', ...ports], { cwd });
    await cluster.printed('has a leader');
    return (await quorateAt(`127.0.0.1:${port + 3}`, ['get', 'a'])).output;
  }
  const [start, folder, variables] = await adviceFor('local cluster', cwd);
  expect(start).toBe('quorate start');
  expect(await startAndRead()).toBe('');

  await paste(`mv ${folder} away && ${variables} ${restore}`, cwd);
  expect(await startAndRead()).toBe('restored');
});

it('a second restore into the default volume fails, names that volume, and repeats the advice', async () => {
  const cwd = temporaryFolder(onTestFinished);
  await paste(restore, cwd);
  await expect(paste(restore, cwd)).rejects.toThrow(/contains data.*\.quorate\/n1.*local cluster/s);
});
