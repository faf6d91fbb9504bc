import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { NodeProcess } from '@quorate/contract';
import { freePorts, Program } from '@quorate/test-kit';

const main = fileURLToPath(new URL('../dist/main.js', import.meta.url));
const tool = (name: string) =>
  JSON.stringify(new URL(`../../../tools/lib/${name}.mjs`, import.meta.url));

/** Arguments for a supervisor with its own ports and data directory. */
export async function ownPlace(dataDir: string) {
  const port = await freePorts(20);
  const args = ['--data-dir', dataDir, '--port', String(port)];
  const ports = ['--http-port', String(port + 1), '--raft-port', String(port + 10)];
  return { port, args: [...args, ...ports] };
}

/** The supervisors that were started, each with its data directory. */
const started = new Map<Program, string>();

/** Kills all supervisors that are still running, and their nodes. */
export async function endSupervisors(): Promise<void> {
  for (const [supervisor, dataDir] of started) {
    if (!supervisor.isRunning) continue;
    supervisor.signal('SIGKILL');
    for (const pid of nodePids(dataDir)) process.kill(pid, 'SIGKILL');
    await supervisor.exit;
  }
}

function start(args: readonly string[], dataDir: string, env?: NodeJS.ProcessEnv): Program {
  // On a busy machine, a node may pause longer than the default timeouts.
  const supervisor = Program.node(args, {
    env: { RAFT_ELECTION_MS: '5000-10000', ...process.env, ...env },
  });
  started.set(supervisor, dataDir);
  return supervisor;
}

/** Starts the real supervisor. Call `endSupervisors` after all tests. */
export function startSupervisor(args: readonly string[], dataDir: string, env?: NodeJS.ProcessEnv) {
  return start([main, ...args], dataDir, env);
}

/** Starts the supervisor with the launcher that `npm start` uses. */
export function launchSupervisor(args: readonly string[], dataDir: string): Program {
  const script = `import { supervise } from ${tool('supervise')};
    import { runTool } from ${tool('workspace')};
    await runTool(() => supervise(process.argv.slice(1)));`;
  return start(['--input-type=module', '-e', script, '--', ...args], dataDir);
}

/** Sends requests to a supervisor as the dashboard does. */
export class Api {
  readonly #url: string;

  constructor(port: number) {
    this.#url = `http://127.0.0.1:${port}`;
  }

  async post(path: string): Promise<NodeProcess> {
    const response = await fetch(`${this.#url}/api/nodes${path}`, { method: 'POST' });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as NodeProcess;
  }
}

/** The pids of all nodes on this machine whose volumes are in the directory. */
export function nodePids(dataDir: string): number[] {
  // `e` adds the environment, on Linux and macOS.
  const options = { encoding: 'utf8', maxBuffer: Infinity } as const;
  return execFileSync('ps', ['axeww', '-o', 'pid=', '-o', 'command='], options)
    .split('\n')
    .filter((line) => line.includes(`RAFT_VOLUME_DIR=${dataDir}/`))
    .map((line) => Number.parseInt(line));
}
