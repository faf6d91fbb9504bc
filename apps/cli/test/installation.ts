import { execFileSync, spawnSync } from 'node:child_process';
import { readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePorts, Program, temporaryFolder, userEnvironment } from '@quorate/test-kit';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { documentedImports } from './documented-imports.js';

const root = fileURLToPath(new URL('../../..', import.meta.url));

export function run(command: string, args: readonly string[], cwd: string): string {
  return execFileSync(command, args, {
    cwd,
    env: userEnvironment,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
}

/** A clone has only what is committed, as on another machine. */
export function cloneInto(dir: string): string {
  const clone = join(dir, 'clone');
  run('git', ['clone', '--quiet', root, clone], dir);
  return clone;
}

const textAt = async (url: string) => (await fetch(url)).text();

/** The page has a compressed script, and the licences of what it bundles. */
async function expectPage(url: string): Promise<void> {
  const [, path = ''] = /<script [^>]*src="(.*?)"/.exec(await textAt(url)) ?? [];
  const { headers } = await fetch(new URL(path, url), { method: 'HEAD' });
  expect(headers.get('content-encoding')).toBe('gzip');
  expect(await textAt(`${url}NOTICES.md`)).toContain('## svelte');
}

/**
 * Installs the package `quorate` in an empty folder outside the repository, and uses it there like a user.
 * @param sourceOf returns what `npm install` gets as its source: a file or an address. It may use the given folder.
 */
export function testInstallation(sourceOf: (dir: string) => string): void {
  const dir = temporaryFolder(afterAll);
  const node = (script: string) =>
    run(process.execPath, ['--input-type=module', '-e', script], dir);

  beforeAll(async () => {
    run('npm', ['init', '--yes', '--silent'], dir);
    const source = sourceOf(dir);
    run('npm', ['install', '--silent', '--prefer-offline', '--no-audit', source], dir);
    for (const scope of ['@nestjs', '@types', 'rxjs']) {
      await symlink(join(root, 'node_modules', scope), join(dir, 'node_modules', scope));
    }
  });

  it('the installed package contains the library', () => {
    const script = `import { memoryLog, memoryNetwork, RaftNode } from 'quorate/raft';
      const stateMachine = { apply: ({ data }) => data.length };
      const transport = memoryNetwork().transport('n1:1');
      const node = await RaftNode.open({ id: 'n1', stateMachine, log: memoryLog(), transport });
      await node.bootstrap();
      const { result } = await node.propose(new Uint8Array(7));
      console.log('result', String(result));
      await node.close();`;
    expect(node(script)).toBe('result 7\n');
  });

  it('each import of the docs compiles and runs with the installed package', async () => {
    // The other tests show that only the adapters need these packages.
    for (const peer of ['bullmq', 'socket.io', 'socket.io-adapter']) {
      await symlink(join(root, 'node_modules', peer), join(dir, 'node_modules', peer));
      onTestFinished(() => rm(join(dir, 'node_modules', peer)));
    }
    const imports = documentedImports(root);
    expect(imports).toContain("import * as all from 'quorate/raft/simulation';");
    await Promise.all(imports.map((code, n) => writeFile(join(dir, `import-${n}.mts`), code)));
    const tsc = join(root, 'node_modules', '.bin', 'tsc');
    const options = [
      '--strict',
      '--module',
      'nodenext',
      '--types',
      'node',
      '--verbatimModuleSyntax',
    ];
    const files = imports.map((_, n) => `import-${n}.mts`);
    const compiled = spawnSync(tsc, [...options, ...files], { cwd: dir, encoding: 'utf8' });
    expect(compiled).toMatchObject({ status: 0, stdout: '' });
    node(imports.map((_, n) => `import './import-${n}.mjs';`).join(''));
  });

  it('the installed package simulates a cluster', () => {
    const script = `import { simulate } from 'quorate/raft/simulation';
      console.log((await simulate({ seed: 1, nodes: 3, durationMs: 3000 })).verdict);`;
    expect(node(script)).toBe('passed\n');
  });

  it('the installed package has the API reference, with the names that users import', async () => {
    const page = await readFile(join(dir, 'node_modules/quorate/docs/api/index.html'), 'utf8');
    expect(page.replaceAll('<wbr/>', '')).toContain('quorate/raft/simulation');
  });

  it('an installed Nest application can use the module', () => {
    const script = `import { NestFactory } from '@nestjs/core';
      import { RaftModule, RaftService } from 'quorate/nest';
      import { memoryLog, memoryNetwork } from 'quorate/raft';
      const stateMachine = { apply: ({ data }) => data.length };
      const transport = memoryNetwork().transport('n1:1');
      const raft = RaftModule.forRoot({ id: 'n1', stateMachine, log: memoryLog(), transport });
      const app = await NestFactory.createApplicationContext(raft, { logger: false });
      await app.get(RaftService).bootstrapIfBlank();
      const { result } = await app.get(RaftService).node.propose(new Uint8Array(7));
      console.log('result', String(result));
      await app.close();`;
    expect(node(script)).toBe('result 7\n');
  });

  it('an installed application loads the server only if it asks, and shares its errors with it', async () => {
    const port = await freePorts(1);
    const script = `import { QuorateError } from 'quorate/client';
      import { embed } from 'quorate/embed';
      import 'quorate/nest';
      const variables = { HTTP_SERVER_PORT: ${port} };
      const server = process.argv.includes('serve') ? (await import('quorate/server')).serve() : undefined;
      const app = await embed({ inMemory: true, server, variables });
      const error = await app.db.set('a', '1', { ifIndex: 1 }).catch((error) => error);
      const status = server && (await fetch('http://127.0.0.1:${port}/kv/a')).status;
      console.log(String(error instanceof QuorateError), String(status));
      await app.close();`;
    await writeFile(join(dir, 'app.mjs'), script);
    expect(run(process.execPath, ['app.mjs', 'serve'], dir)).toBe('true 404\n');
    const server = join(dir, 'node_modules/quorate/built/server.js');
    await rename(server, `${server}.away`);
    onTestFinished(() => rename(`${server}.away`, server));
    expect(run(process.execPath, ['app.mjs'], dir)).toBe('true undefined\n');
  });

  it('the installed command starts a cluster with dashboard and playground, which the installed client can use', async () => {
    const port = await freePorts(3);
    const ports = ['--port', `${port}`, '--http-port', `${port + 1}`, '--raft-port', `${port + 2}`];
    const command = join(dir, 'node_modules', '.bin', 'quorate');
    await using cluster = new Program(command, ['start', '--nodes', '1', ...ports], { cwd: dir });
    await cluster.printed(`http://localhost:${port}`);
    expect(cluster.stdout).toContain('Starting n1');
    await expectPage(`http://localhost:${port}/`);
    await expectPage(`http://localhost:${port}/playground/`);
    expect(await textAt(`http://localhost:${port}/playground/NOTICES.md`)).toContain('## buffer');
    const env = { ...process.env, QUORATE_URL: `localhost:${port + 1}` };
    expect((await new Program(command, ['set', 'a', '1'], { env }).exit).code).toBe(0);
    const script = `import { connect } from 'quorate/client';
        console.log(await connect('http://localhost:${port + 1}').get('a'));`;
    expect(node(script)).toBe('1\n');
  });
}
