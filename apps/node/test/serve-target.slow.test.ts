import { mkdirSync, symlinkSync, unlinkSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import manifest from '../package.json' with { type: 'json' };

const [ofNode, ofLibrary, ofAddon] = ['apps/node/src', 'libs/kv/src/store', 'libs/addons/a/src'];

/**
 * Runs the target's command beside sources of its own. A script replaces Nx, which would rebuild
 * the files that other tests are using. That build fails while a file named `broken` exists.
 */
async function serve() {
  const cwd = temporaryFolder(onTestFinished);
  for (const folder of [ofNode, ofLibrary, ofAddon]) {
    mkdirSync(join(cwd, folder), { recursive: true });
  }
  symlinkSync(join(import.meta.dirname, '../../../tools'), join(cwd, 'tools'));
  const nx = `#!/bin/sh\necho "nx $*"\ntest ! -e '${cwd}/${ofNode}/broken'\n`;
  writeFileSync(join(cwd, 'nx'), nx, { mode: 0o755 });
  const port = await freePorts(2);
  const env = {
    PATH: `${cwd}${delimiter}${process.env.PATH}`,
    HTTP_SERVER_PORT: `${port}`,
    RAFT_SERVER_PORT: `${port + 1}`,
    RAFT_VOLUME_DIR: temporaryFolder(onTestFinished),
  };
  const { command } = manifest.nx.targets.serve;
  const program = new Program('sh', ['-c', command], { cwd, env, detached: true });
  onTestFinished(() => program[Symbol.asyncDispose]());
  const count = (text: string) => program.output.split(text).length - 1;
  const started = (times: number) =>
    program.until(`the node has started ${times} times`, () => count('election won') >= times);
  await started(1);
  return { cwd, url: `http://127.0.0.1:${port}`, program, count, started };
}

it('`nx serve node` rebuilds and restarts the node after a change of the node or a library, and keeps its data', async () => {
  const { cwd, url, count, started } = await serve();
  expect((await fetch(`${url}/set?key=a&value=kept`)).status).toBe(200);
  for (const [index, folder] of [ofNode, ofLibrary, ofAddon].entries()) {
    mkdirSync(join(cwd, folder, 'new'));
    await started(index + 2);
    expect(count('-t build -p node')).toBeGreaterThanOrEqual(index + 2);
  }
  expect(await (await fetch(`${url}/get?key=a`)).text()).toContain('kept');
});

it('after a failed build, `nx serve node` runs no node until the next change', async () => {
  const { cwd, url, program, started } = await serve();
  writeFileSync(join(cwd, ofNode, 'broken'), '');
  await program.printed('Waiting for file changes');
  await expect(fetch(url)).rejects.toThrow('fetch failed');
  unlinkSync(join(cwd, ofNode, 'broken'));
  await started(2);
});

it('Ctrl-C ends all processes of `nx serve node`', async () => {
  const { url, program } = await serve();
  // The program has ended only when no process holds its output open.
  await program.end('SIGINT');
  await expect(fetch(url)).rejects.toThrow('fetch failed');
});
