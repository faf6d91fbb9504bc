import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { type NodeProcess, ProcessList } from '@quorate/contract';
import { expect } from 'vitest';
import { freePorts } from '../../../tools/lib/free-ports.mjs';
import { eventually } from './eventually.js';

const main = fileURLToPath(new URL('../dist/main.js', import.meta.url));
const launcher = new URL('../../../tools/lib/supervise.mjs', import.meta.url).href;

/** Arguments for a supervisor with its own ports and data directory. */
export async function ownPlace(dataDir: string) {
  const port = await freePorts(20);
  const args = ['--data-dir', dataDir, '--port', String(port)];
  const ports = ['--http-port', String(port + 1), '--raft-port', String(port + 10)];
  return { port, args: [...args, ...ports] };
}

/** The running supervisors, each with its data directory. */
const running = new Map<ChildProcess, string>();

/** Kills all supervisors that are still running, and their nodes. */
export async function endSupervisors(): Promise<void> {
  for (const [child, dataDir] of running) {
    const ended = once(child, 'close');
    child.kill('SIGKILL');
    for (const pid of nodePids(dataDir)) process.kill(pid, 'SIGKILL');
    await ended;
  }
}

/** The real supervisor in its own process. Call `endSupervisors` after all tests. */
export class SupervisorProcess {
  readonly child: ChildProcess;
  output = '';
  readonly #ended: Promise<unknown[]>;

  private constructor(args: readonly string[], dataDir: string, env: NodeJS.ProcessEnv = {}) {
    this.child = spawn(process.execPath, args, {
      // On a busy machine, a node may pause longer than the default timeouts.
      env: { RAFT_ELECTION_MS: '5000-10000', ...process.env, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    running.set(this.child, dataDir);
    this.child.once('close', () => running.delete(this.child));
    this.#ended = once(this.child, 'close');
    for (const stream of [this.child.stdout, this.child.stderr]) {
      stream?.setEncoding('utf8').on('data', (text: string) => (this.output += text));
    }
  }

  static start(args: readonly string[], dataDir: string, env?: NodeJS.ProcessEnv) {
    return new SupervisorProcess([main, ...args], dataDir, env);
  }

  /** Starts the supervisor with the launcher that `npm start` uses. */
  static launch(args: readonly string[], dataDir: string): SupervisorProcess {
    const script = `import { supervise } from ${JSON.stringify(launcher)};
      process.exit(await supervise(process.argv.slice(1)));`;
    return new SupervisorProcess(['--input-type=module', '-e', script, '--', ...args], dataDir);
  }

  /** Waits until the output contains the text. Fails with the complete output if the process ends before. */
  async said(text: string): Promise<void> {
    let ended = false;
    void this.#ended.then(() => (ended = true));
    const settled = () => expect(ended || this.output.includes(text)).toBe(true);
    await eventually(settled);
    expect(this.output).toContain(text);
  }

  /** Its exit code or signal. */
  async ended(): Promise<unknown> {
    const [code, signal] = await this.#ended;
    return code ?? signal;
  }

  async stop(): Promise<unknown> {
    this.child.kill('SIGTERM');
    return this.ended();
  }
}

/** Sends requests to a supervisor as the dashboard does. */
export class Api {
  readonly #url: string;

  constructor(port: number) {
    this.#url = `http://127.0.0.1:${port}`;
  }

  async processes(): Promise<NodeProcess[]> {
    const response = await fetch(`${this.#url}/api/processes`);
    return ProcessList.parse(await response.json()).processes;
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
