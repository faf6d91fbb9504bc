import { execSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import { describe, expect, it, onTestFinished } from 'vitest';
import { image } from './hosts/image.js';
import { Commands, pathOf } from './shipped.js';

/** Runs a built program with the variables of the image, but on loopback. */
function start(project: string, args: string[], env: NodeJS.ProcessEnv): Program {
  const program = Program.node([pathOf(`../apps/${project}/dist/main.js`), ...args], {
    env: { ...image.env, HTTP_HOST: '127.0.0.1', RAFT_HOST: '127.0.0.1', ...env },
  });
  onTestFinished(async () => {
    await program.stop();
  });
  return program;
}

async function healthOf({ pid }: Pick<Program, 'pid'>, env: NodeJS.ProcessEnv = {}) {
  const check = Program.node([pathOf('healthcheck.cjs'), String(pid)], { env });
  return { code: (await check.exit).code, output: check.output };
}

const healthy = { code: 0, output: '' };

async function nodeSettings() {
  const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(2)];
  const env = { RAFT_VOLUME_DIR: join(dir, 'data'), RAFT_SERVER_PORT: String(port + 1) };
  return { dir, port, env };
}

describe('a node of the image', () => {
  const command = new Commands('../docs/operations/deploy.md').with('start --container');

  it.each([[[]], [['start', '--container']]])(
    'without settings, with the arguments %j, stores nothing and shows the documented command',
    async (args) => {
      const dir = temporaryFolder(onTestFinished);
      const node = start('node', args, { ...image.env, RAFT_VOLUME_DIR: dir });
      expect((await node.exit).code).toBe(1);
      expect(node.stderr.replaceAll(/^ {2}/gm, '')).toContain(command);
      expect(node.stderr).not.toContain('is not a setting');
      expect(readdirSync(dir)).toEqual([]);
    },
  );

  it('with a wrong setting reports only that setting', async () => {
    const node = start('node', [], { RAFT_ADVERTISE_HOST: 'n1', LOG_LEVEL: 'loud' });
    await node.exit;
    expect(node.stderr).toMatch(/^LOG_LEVEL='loud'.*\n$/);
  });
});

describe.runIf(process.platform === 'linux')('the health check', () => {
  it('follows HTTP_SERVER_PORT, and fails with the reason until the node is ready', async () => {
    const { port, env } = await nodeSettings();
    const variable = { HTTP_SERVER_PORT: `"${port}" # clients` };
    const blank = start('node', [], { ...env, ...variable });
    await eventually(async () => {
      const { message } = (await (
        await fetch(`http://127.0.0.1:${port}/health/ready`)
      ).json()) as Error;
      expect(await healthOf(blank, variable)).toEqual({ code: 1, output: `${message}\n` });
    });
    await blank.stop();
    expect((await healthOf(blank, variable)).code).toBe(1);
    const node = start('node', [], { ...env, ...variable, RAFT_BOOTSTRAP: 'on' });
    await eventually(async () => expect(await healthOf(node, variable)).toEqual(healthy));
  });

  it('finds the port in the file of --config, and uses HTTPS without a warning', async () => {
    const { dir, port, env } = await nodeSettings();
    execSync('openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=n1 -keyout key -out cert', {
      cwd: dir,
      stdio: 'pipe',
    });
    const file = join(dir, 'node.env');
    const tls = 'QUORATE_TLS_CERT_FILE=cert\nQUORATE_TLS_KEY_FILE=key';
    writeFileSync(file, `HTTP_SERVER_PORT=${port}\nRAFT_BOOTSTRAP=on\n${tls}`);
    const node = start('node', ['--config', file], env);
    await eventually(async () => expect(await healthOf(node)).toEqual(healthy));
    // As behind a start script, whose command line has no --config.
    expect(await healthOf(process, { HTTP_SERVER_PORT: String(port) })).toEqual(healthy);
  });

  it.each<[string, (line: string) => string | Buffer]>([
    ['after an empty value', (line) => `QUORATE_ALLOWED_HOSTS= \n${line}`],
    ['after a byte order mark', (line) => `\uFEFF${line}\r\n`],
    [
      'among comments',
      (line) => `# HTTP_SERVER_PORT=1\r export ${line}\t# not 2\r#HTTP_SERVER_PORT=3`,
    ],
    ['in UTF-16LE', (line) => Buffer.from(`\uFEFF${line}\r\n`, 'utf16le')],
    ['in UTF-16BE', (line) => Buffer.from(`\uFEFF${line}\r\n`, 'utf16le').swap16()],
  ])('reads the same port as the node from a line %s', async (_, contentOf) => {
    const { dir, port, env } = await nodeSettings();
    const file = join(dir, 'node.env');
    writeFileSync(file, contentOf(`HTTP_SERVER_PORT=${port}`));
    const node = start('node', ['--config', file], { ...env, RAFT_BOOTSTRAP: 'on' });
    await eventually(async () => expect(await healthOf(node)).toEqual(healthy));
  });

  it('passes for `start --container` while n1 is paused or killed, and fails without a quorum', async () => {
    const [dir, port] = [temporaryFolder(onTestFinished), await freePorts(7)];
    const ports = [`--port=${port}`, `--http-port=${port + 1}`, `--raft-port=${port + 4}`];
    const cluster = start('supervisor', ['--container', `--data-dir=${dir}`, ...ports], {});
    await cluster.printed('The cluster has a leader');
    const perform = async (action: string) => {
      const response = await fetch(`http://127.0.0.1:${port}/api/nodes/${action}`, {
        method: 'POST',
      });
      expect(response.status).toBe(200);
    };
    const fails = expect.objectContaining({ code: 1 }) as unknown;
    for (const [action, health] of [
      ['n1/pause', healthy],
      ['n2/pause', fails],
      ['n2/resume', healthy],
      ['n1/kill', healthy],
      ['n2/kill', fails],
    ] as const) {
      await perform(action);
      await eventually(async () => expect(await healthOf(cluster)).toEqual(health));
    }
  });
});
