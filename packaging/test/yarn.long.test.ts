import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  freePorts,
  packBuiltPackage,
  Program,
  samplesOf,
  temporaryFolder,
} from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from './bullmq/project.js';

const [tools, project] = [temporaryFolder(afterAll), temporaryFolder(afterAll)];
const command = join(tools, 'node_modules/.bin/yarn');
const write = (name: string, text: string) => writeFileSync(join(project, name), text);
const yarn = (...args: string[]) => run(project, command, ...args);
const start = (...args: string[]) => new Program(command, args, { cwd: project, detached: true });

// Plug'n'Play replaces much of `node:fs` with its own functions, which can do less.
describe("with Yarn 4 and its default linker, Plug'n'Play,", () => {
  beforeAll(async () => {
    await run(tools, 'npm', 'install', '--no-audit', '--prefix', tools, '@yarnpkg/cli-dist@4');
    write('package.json', '{}');
    write('yarn.lock', '');
    write('.yarnrc.yml', `enableTelemetry: false\nglobalFolder: ${join(tools, 'global')}\n`);
    await yarn('add', `quorate@${packBuiltPackage(tools)}`);
    expect(existsSync(join(project, '.pnp.cjs'))).toBe(true);
  });

  it("`init` writes a cluster's files", async () => {
    expect(await yarn('quorate', 'init', '--members', 'n1=localhost')).toContain('node.env');
  });

  it("the local cluster serves its dashboard, and the command and the manual's example back it up", async () => {
    const port = await freePorts(3);
    const url = `http://127.0.0.1:${port + 1}`;
    const ports = ['--port', `${port}`, '--http-port', `${port + 1}`, '--raft-port', `${port + 2}`];
    await using cluster = start('quorate', 'start', '--nodes', '1', ...ports);
    await cluster.printed('has a leader');
    expect(await (await fetch(`http://127.0.0.1:${port}`)).text()).toContain('<script');

    const examples = samplesOf('docs/applications/client.md', 'code');
    write(
      'backup.mjs',
      `import { connect } from 'quorate/client';
      const db = connect('${url}');
      ${examples.find((code) => code.includes('db.backup()'))}`,
    );
    await yarn('node', 'backup.mjs');
    await yarn('quorate', 'snapshot', 'command.snapshot', '--url', url);
    for (const file of ['backup.snapshot', 'command.snapshot']) {
      expect(await yarn('quorate', 'verify', file)).toContain('is a complete backup');
    }
  });

  it('an embedded node keeps its data after a restart, and saves it when its volume is deleted', async () => {
    write(
      'app.mjs',
      `import { embed } from 'quorate/embed';
      const { db } = await embed({ variables: { RAFT_VOLUME_DIR: 'volume' } });
      console.log('start ' + (await db.update('starts', (count = 0) => count + 1)));
      setInterval(() => {}, 1000);`,
    );
    await using first = start('node', 'app.mjs');
    await first.printed('start 1');
    await first.stop();
    await using second = start('node', 'app.mjs');
    await second.printed('start 2');

    rmSync(join(project, 'volume'), { recursive: true });
    await second.printed('mkdir -p');
    mkdirSync(join(project, 'volume/rescue'), { recursive: true });
    const [, file] = await second.until('it has saved', () =>
      / in (\S+)\. Copy/.exec(second.output),
    );
    expect(await yarn('quorate', 'verify', file!)).toContain('is a complete backup');
  });
});
