import { fileURLToPath } from 'node:url';
import { freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import manifest from '../package.json' with { type: 'json' };

it('the command of `nx serve node` runs a node that accepts writes', async () => {
  const port = await freePorts(2);
  const env = {
    PATH: process.env.PATH,
    HTTP_SERVER_PORT: `${port}`,
    RAFT_SERVER_PORT: `${port + 1}`,
    RAFT_VOLUME_DIR: temporaryFolder(onTestFinished),
  };
  const cwd = fileURLToPath(new URL('../../..', import.meta.url));
  // Nx itself would rebuild the files that other tests are using.
  const { command } = manifest.nx.targets.serve;
  await using node = new Program('sh', ['-c', command], { cwd, env, detached: true });
  await node.printed('election won');
  expect((await fetch(`http://127.0.0.1:${port}/set?key=a&value=1`)).status).toBe(200);
});
