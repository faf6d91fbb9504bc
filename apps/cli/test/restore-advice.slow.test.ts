import { readdir, writeFile } from 'node:fs/promises';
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

/**
 * Tries a restore that names no volume, and returns the volume that its error gives this reader.
 */
async function volumeFor(reader: string, cwd: string, env = {}): Promise<string> {
  const error = await paste(restore, cwd, env).then(() => '', String);
  expect(error).toContain('Set RAFT_VOLUME_DIR');
  expect(await readdir(cwd)).toEqual([]);
  return new RegExp(`(\\S+) for ${reader}`).exec(error)![1]!;
}

it.each(['n1', 'web'])(
  'a restore on a new machine writes nothing, and its advice gives the embedded node %s the data',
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
    const volume = await volumeFor('an application', cwd, env);
    await paste(`RAFT_VOLUME_DIR=${volume} ${restore}`, cwd, env);
    await writeFile(join(cwd, 'app.mjs'), application);
    expect(await paste('node app.mjs', cwd, env)).toContain('a is restored');
  },
);

it('a restore on a new machine writes nothing, and its advice gives the local cluster the data', async () => {
  const [cwd, port] = [temporaryFolder(onTestFinished), await freePorts(7)];
  const ports = ['--port', `${port}`, '--http-port', `${port + 1}`, '--raft-port', `${port + 4}`];
  async function startAndRead() {
    await using cluster = Program.node([script, 'start', ...ports], { cwd });
    await cluster.printed('has a leader');
    return (await quorateAt(`127.0.0.1:${port + 3}`, ['get', 'a'])).output;
  }
  const volume = await volumeFor('the local cluster', cwd);
  const [start] = commandsIn(
    /To restore the local.*/.exec(await paste(`${restore} --help`, cwd))![0],
  );
  expect(start).toBe('quorate start');
  expect(await startAndRead()).toBe('');

  await paste(`mv .quorate/volumes away && RAFT_VOLUME_DIR=${volume} ${restore}`, cwd);
  expect(await startAndRead()).toBe('restored');
});

it('a second restore finds the default volume of `quorate node`, fails, and names it', async () => {
  const cwd = temporaryFolder(onTestFinished);
  await paste(`RAFT_VOLUME_DIR=${await volumeFor('quorate node', cwd)} ${restore}`, cwd);
  await expect(paste(restore, cwd)).rejects.toThrow(/contains data.*\.quorate\/n1/s);
});

it('a restore writes nothing if the list of initial members lacks its node', async () => {
  const cwd = temporaryFolder(onTestFinished);
  const env = {
    RAFT_NODE_ID: 'nl',
    RAFT_INITIAL_MEMBERS: 'n1=127.0.0.1:9000',
    RAFT_VOLUME_DIR: 'volume',
  };
  await expect(paste(restore, cwd, env)).rejects.toThrow('has n1, but not nl');
  expect(await readdir(cwd)).toEqual([]);
});
