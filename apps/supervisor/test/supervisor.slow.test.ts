import { execFileSync, execSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { eventually, Program, temporaryFolder } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { listen } from './held-port.js';
import {
  Api,
  endSupervisors,
  launchSupervisor,
  nodePids,
  ownPlace,
  startSupervisor,
} from './supervisor-process.js';

const ready = 'Ctrl-C stops everything';

describe('the supervisor, before it starts a node', () => {
  it('prints its options with --help', async () => {
    const supervisor = startSupervisor(['--help'], '-');
    expect((await supervisor.exit).code).toBe(0);
    expect(supervisor.output).toContain('--data-dir <dir>');
  });

  it('reports a port that is in use, and creates no cluster', async () => {
    const dataDir = join(temporaryFolder(onTestFinished), 'data');
    const { port, args } = await ownPlace(dataDir);
    const taken = await listen(port + 2);
    onTestFinished(() => void taken.server.close());
    const supervisor = startSupervisor(args, dataDir);
    expect((await supervisor.exit).code).toBe(1);
    expect(supervisor.output).toContain(`Port ${port + 2} (HTTP of n2) is in use.`);
    expect(existsSync(join(dataDir, 'cluster.json'))).toBe(false);
    expect(existsSync(join(dataDir, 'processes.json'))).toBe(false);
  });

  it('refuses an unknown option', async () => {
    const supervisor = startSupervisor(['--volumes', '3'], '-');
    expect((await supervisor.exit).code).toBe(2);
    expect(supervisor.output).toContain("Unknown option '--volumes'");
  });
});

describe('a supervisor that is started several times on one data directory', () => {
  const dataDir = temporaryFolder(afterAll);
  afterAll(endSupervisors);
  let place: Awaited<ReturnType<typeof ownPlace>>;
  let supervisor: Program;
  let api: Api;
  const urlOf = (n: number) => `http://127.0.0.1:${place.port + n}`;

  beforeAll(async () => {
    place = await ownPlace(dataDir);
    api = new Api(place.port);
    supervisor = launchSupervisor([...place.args, '--nodes', '2'], dataDir);
    await supervisor.printed(ready);
  });

  it('a new cluster forms, and the commands that are printed work', () => {
    expect(supervisor.output).toContain(`http://localhost:${place.port}\n`);
    expect(supervisor.output).toContain('New cluster: n1, n2.');
    const printed = [...supervisor.output.matchAll(/^ {2}(curl .*)$/gm)].map(([, line]) => line!);
    expect(printed).toHaveLength(6);
    const answers = printed.map((line) =>
      execSync(`${line} --silent --fail`, { encoding: 'utf8' }),
    );
    expect([answers[1], answers[4]]).toEqual(['hello', 'hello']);
  });

  it('refuses a second supervisor, and names the first one', async () => {
    const second = startSupervisor(place.args, dataDir);
    expect((await second.exit).code).toBe(1);
    const [first] = childrenOf(supervisor.pid);
    expect(second.output).toContain(`A supervisor (pid ${first!}) already runs`);
  });

  it('stops with all its nodes, also paused nodes, when the launcher gets SIGTERM', async () => {
    expect((await fetch(`${urlOf(1)}/kv/kept`, { method: 'PUT', body: 'safe' })).ok).toBe(true);
    await api.post('/n2/pause');
    expect((await supervisor.end('SIGTERM')).code).toBe(0);
    expect(nodePids(dataDir)).toEqual([]);
  });

  it('has the data at the next start, elects a leader without waiting for an election timeout, and adds nodes with --nodes', async () => {
    const env = { RAFT_ELECTION_MS: '600000-900000' };
    supervisor = startSupervisor([...place.args, '--nodes', '3'], dataDir, env);
    await supervisor.printed(ready);
    expect(supervisor.output).not.toContain('New cluster');
    expect(supervisor.output).toContain('n3 has joined.');
    expect(await (await fetch(`${urlOf(3)}/kv/kept`)).text()).toBe('safe');
  });

  it('leaves no nodes when it is killed, except for a paused one, which the next start ends', async () => {
    const { pid } = await api.post('/n2/pause');
    supervisor.signal('SIGKILL');
    await eventually(() => expect(nodePids(dataDir)).toEqual([pid]));
    supervisor = launchSupervisor([...place.args, '--fresh', '--nodes', '1'], dataDir);
    await supervisor.printed(ready);
    expect(supervisor.output).toContain(`Ended n2 (pid ${pid!})`);
  });

  it('deletes the old data with --fresh', async () => {
    expect((await fetch(`${urlOf(1)}/kv/kept`)).status).toBe(404);
  });

  it('stops with all its nodes when the launcher is killed', async () => {
    supervisor.signal('SIGKILL');
    await eventually(() => expect(existsSync(join(dataDir, 'processes.json'))).toBe(false));
    expect(nodePids(dataDir)).toEqual([]);
  });

  it('is killed: then its launcher ends all nodes, also paused nodes', async () => {
    supervisor = launchSupervisor(place.args, dataDir);
    await supervisor.printed(ready);
    await api.post('/n1/pause');
    process.kill(childrenOf(supervisor.pid)[0]!, 'SIGKILL');
    expect((await supervisor.exit).code).toBe(137);
    expect(supervisor.output).toContain('ended by SIGKILL');
    expect(nodePids(dataDir)).toEqual([]);
  });
});

function childrenOf(pid: number): number[] {
  return execFileSync('pgrep', ['-P', String(pid)], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map(Number);
}
