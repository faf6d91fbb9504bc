import { appendFileSync, existsSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { freePorts, Program, temporaryFolder, userEnvironment } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import manifest from '../../../package.json' with { type: 'json' };
import { cloneInto, run } from './installation.js';

const dir = temporaryFolder(afterAll);
let clone: string;

beforeAll(() => {
  clone = cloneInto(dir);
  run('npm', ['ci', '--silent', '--prefer-offline'], clone);
});

// npm 10 runs `prepare` at each call of `npx`, and later versions at most at the first.
describe.each(['npm 10', 'the installed npm'])('in a checkout with %s, `npx quorate`', (npm) => {
  const home = temporaryFolder(afterAll);
  const env = {
    ...userEnvironment,
    PATH: [join(home, 'node_modules/.bin'), process.env.PATH].join(delimiter),
    npm_config_cache: join(home, 'cache'),
  };
  const typed = (line: string) =>
    new Program('bash', ['-c', line], { cwd: clone, env, detached: true });

  async function outputOf(line: string): Promise<string> {
    await using shell = typed(line);
    expect(await shell.exit, shell.output).toMatchObject({ code: 0 });
    return shell.stdout;
  }

  beforeAll(async () => {
    if (npm !== 'npm 10') return;
    run('npm', ['install', '--silent', '--prefix', home, 'npm@10'], home);
    expect(await outputOf('npx --version')).toMatch(/^10\./);
  });

  it('makes a missing build but no package, and keeps standard output clean', async () => {
    rmSync(join(clone, 'apps/cli/dist'), { recursive: true, force: true });
    expect(await outputOf('npx quorate --version')).toBe(`${manifest.version}\n`);
    expect(existsSync(join(clone, 'built'))).toBe(false);
  });

  it('runs the latest build, and does not replace it after a change', async () => {
    const text = `changed with ${npm}`;
    appendFileSync(join(clone, 'apps/cli/src/main.ts'), `console.log('${text}');\n`);
    try {
      expect(await outputOf('npx quorate --version')).not.toContain(text);
      await outputOf('NX_DAEMON=false npm run build');
      expect(await outputOf('npx quorate --version')).toContain(text);
    } finally {
      run('git', ['restore', '.'], clone);
    }
  });

  it('starts a node, and writes to it from a subfolder', async () => {
    const port = await freePorts(2);
    await using node = typed(
      `HTTP_SERVER_PORT=${port} RAFT_SERVER_PORT=${port + 1} RAFT_VOLUME_DIR='${home}/n1' RAFT_BOOTSTRAP=on npx quorate node`,
    );
    // The node listens before it bootstraps its cluster.
    await node.until(
      'it is ready',
      async () => (await fetch(`http://127.0.0.1:${port}/health/ready`)).ok,
    );
    await outputOf(`cd libs/raft && QUORATE_URL=localhost:${port} npx quorate set a hello`);
    expect(await (await fetch(`http://127.0.0.1:${port}/get?key=a`)).text()).toBe('hello');
    expect(existsSync(join(clone, 'built'))).toBe(false);
  });
});

it("an install from the checkout's path builds the package, whose command runs by name and by path", () => {
  const project = temporaryFolder(onTestFinished);
  run('npm', ['install', '--silent', '--prefix', project, clone], project);
  const bundled = 'node_modules/quorate/built/cli/bin/quorate.js';
  expect(run('npx', ['--offline', 'quorate', '--version'], project)).toBe(`${manifest.version}\n`);
  expect(run(bundled, ['--version'], project)).toBe(`${manifest.version}\n`);
});
