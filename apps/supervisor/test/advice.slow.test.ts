import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { Program, temporaryFolder } from '@quorate/test-kit';
import { hasIpv6 } from '@quorate/test-kit/dual-localhost';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import { DataDirectory } from '../src/data/data-directory.js';
import { placeAt } from '../src/data/place.js';
import {
  Api,
  endSupervisors,
  launchSupervisor,
  ownPlace,
  startSupervisor,
} from './supervisor-process.js';

let dataDir: string;
let port: number;
let args: string[];

beforeEach(async () => {
  dataDir = temporaryFolder(onTestFinished);
  ({ port, args } = await ownPlace(dataDir));
});

afterEach(endSupervisors);

async function occupy(taken: number, host = '127.0.0.1'): Promise<void> {
  const server = createServer((_, response) => response.end('another program'));
  onTestFinished(() => void server.close());
  await once(server.listen(taken, host), 'listening');
}

async function failureOf(supervisor: Program): Promise<string> {
  expect((await supervisor.exit).code, supervisor.output).toBe(1);
  expect(supervisor.output).not.toMatch(/^\s+at /m);
  return supervisor.output;
}

async function ready(options: readonly string[], env?: NodeJS.ProcessEnv): Promise<Program> {
  const supervisor = startSupervisor(options, dataDir, env);
  await supervisor.printed('Ctrl-C stops everything');
  return supervisor;
}

async function expectCommandsWork({ output }: Program, env?: NodeJS.ProcessEnv): Promise<void> {
  const script = output.match(/^ {2}curl .*/gm)!.map((line) => `${line} --silent --fail-with-body`);
  const shell = new Program('sh', ['-ec', script.join('\n')], { env: { ...process.env, ...env } });
  expect((await shell.exit).code, shell.output).toBe(0);
  expect(shell.stdout.match(/hello/g)).toHaveLength(2);
}

it('starts with the options that it suggests when a port of an existing node is in use', async () => {
  new DataDirectory(dataDir).save([placeAt(0, { httpPort: port + 1, raftPort: port + 10 })]);
  await occupy(port + 1);
  const advice = await failureOf(startSupervisor(args, dataDir));
  const { args: others } = await ownPlace(join(dataDir, 'other'));
  const suggested = advice
    .match(/--(?!connect)[\w-]+/g)!
    .flatMap((name) => [name, others[others.indexOf(name) + 1]!]);
  await ready([...args, '--nodes=1', ...suggested]);
});

it('shows a cluster that already runs with the --connect option that it suggests', async () => {
  await ready([...args, '--nodes=1']);
  const freePort = `--port=${port + 5}`;
  const beside = [...args, freePort, '--data-dir', join(dataDir, 'other')];
  const advice = await failureOf(startSupervisor(beside, dataDir));
  expect(advice).toContain('--connect');
  const suggested = /--connect \S+/.exec(advice)![0].split(' ');
  await startSupervisor([...suggested, freePort], dataDir).printed('The dashboard of n1');
});

it("suggests only --port when the dashboard's port is in use with --connect", async () => {
  await occupy(port);
  const supervisor = startSupervisor([`--connect=127.0.0.1:${port}`, `--port=${port}`], dataDir);
  expect((await failureOf(supervisor)).match(/--[\w-]+/g)).toEqual(['--port']);
});

it('explains an unwritable data directory without a stack trace, and how npm takes the option', async () => {
  // Permissions would not stop root.
  const file = join(dataDir, 'file');
  writeFileSync(file, '');
  const output = await failureOf(launchSupervisor([...args, '--data-dir', file], dataDir));
  expect(output).toMatch(/Cannot use the data directory .*--data-dir.*npm start -- /s);
});

it('explains a corrupt process list without a stack trace', async () => {
  writeFileSync(join(dataDir, 'processes.json'), '{');
  expect(await failureOf(launchSupervisor(args, dataDir))).toContain('remove the file');
});

it('prints no command for a node that was removed from the cluster', async () => {
  const first = await ready([...args, '--nodes=2']);
  const removal = await fetch(`http://127.0.0.1:${port + 1}/members/n2`, { method: 'DELETE' });
  expect(removal.status).toBe(200);
  await first.stop();
  const second = await ready(args);
  await expectCommandsWork(second);
  expect(second.output).toMatch(/Node n2 .*not a member/);
});

it('prints commands that send the token if the nodes require one', async () => {
  const env = { QUORATE_TOKEN: '3f9c'.repeat(8), QUORATE_TOKENS_FILE: join(dataDir, 'tokens') };
  writeFileSync(env.QUORATE_TOKENS_FILE, `operator ${env.QUORATE_TOKEN} admin\n`);
  const supervisor = await ready([...args, '--nodes=1'], env);
  await expectCommandsWork(supervisor, env);
  expect(supervisor.output).not.toContain(env.QUORATE_TOKEN);
  expect(supervisor.output).toMatch(/Dashboard +http:\S+\/login#secret=\w{48}\n/);
});

it('prints a new login link when its token changes, without waiting for a request', async () => {
  const file = join(dataDir, 'admin.token');
  writeFileSync(file, '3f9c'.repeat(8));
  const supervisor = await ready([...args, '--nodes=1', `--token-file=${file}`]);
  writeFileSync(file, '71ad'.repeat(8));
  const links = () => new Set(supervisor.output.match(/http:\S+\/login#secret=\w{48}/g));
  await supervisor.until('it prints another link', () => links().size === 2);
});

/** A reserved address that no machine has, so that the test opens no port to the network. */
const networkHost = '--host=192.0.2.1';

it.each([
  [{}, 'QUORATE_INSECURE=on'],
  [{ QUORATE_TOKEN: 'unused' }, 'QUORATE_INSECURE=on'],
  [{ QUORATE_INSECURE: 'on' }, 'EADDRNOTAVAIL'],
])('with %j and nodes without tokens, a network --host ends with %s', async (env, text) => {
  await ready([...args, '--nodes=1']);
  const options = [`--connect=127.0.0.1:${port + 1}`, `--port=${port + 2}`, networkHost];
  const dashboard = startSupervisor(options, dataDir, env);
  await dashboard.exit;
  expect(dashboard.output).toContain(text);
});

it.runIf(hasIpv6)('links to 127.0.0.1 when another program holds its ports on ::1', async () => {
  await occupy(port, '::1');
  await occupy(port + 1, '::1');
  const supervisor = await ready([...args, '--nodes=1']);
  expect(supervisor.output).not.toContain('http://localhost');
  await expectCommandsWork(supervisor);
  const { url } = await new Api(port).post('/n1/start');
  expect(url).toBe(`http://127.0.0.1:${port + 1}`);
});

it.runIf(hasIpv6)('links to the address in --host', async () => {
  await ready([...args, '--nodes=1']);
  const options = [`--connect=127.0.0.1:${port + 1}`, `--port=${port + 2}`, '--host=::1'];
  const dashboard = startSupervisor(options, dataDir);
  await dashboard.printed('The dashboard of');
  expect(dashboard.output).toContain(`http://[::1]:${port + 2}\n`);
  expect((await fetch(`http://[::1]:${port + 2}/nodes/n1/status`)).status).toBe(200);
  await dashboard.stop();
});
