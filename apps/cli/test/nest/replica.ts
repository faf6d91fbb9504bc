import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { Program, until } from '@quorate/test-kit';

/**
 * Sets the clock ahead, and marks what a job prints with the second in which its timer fired. SIGURG blocks the event loop
 * for 3 seconds.
 */
export const program = `
  const now = Date.now;
  Date.now = () => now() + Number(process.env.CLOCK_AHEAD_MS);
  const second = new (require('node:async_hooks').AsyncLocalStorage)();
  const { prototype } = require('cron').CronJob;
  const [{ fireOnTick }, { log }] = [prototype, console];
  prototype.fireOnTick = function () {
    return second.run(Math.floor(Date.now() / 1000), () => fireOnTick.call(this));
  };
  process.on('SIGURG', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3000));
  console.log = () => log('run ' + second.getStore());
  require('./dist/main');`;

/** One process of examples/nest. */
export class Replica {
  /** The scheduled second of each report. */
  readonly runs: number[] = [];
  /** The last term in which it was the leader. */
  ledIn = 0;
  process!: Program;

  constructor(
    private readonly cwd: string,
    private readonly env: {
      PORT: string;
      HTTP_SERVER_PORT: string;
      RAFT_NODE_ID?: string;
    } & Record<string, string>,
    /** For Node.js. They must run `program`. */
    private readonly args = ['-e', program],
  ) {
    this.start();
  }

  start(): void {
    const env = { CLOCK_AHEAD_MS: '0', REPORT_CRON: '* * * * * *', ...this.env };
    this.process = Program.node(this.args, {
      name: `the replica at ${env.PORT}`,
      cwd: this.cwd,
      env,
    });
    this.process.child.stderr!.pipe(process.stderr);
    createInterface(this.process.child.stdout!).on('line', (line) => {
      if (line.startsWith('run ')) this.runs.push(Number(line.slice('run '.length)));
      const [, leader = '', term] = /(n\d) leads(?:,| in) term (\d+)/.exec(line) ?? [];
      if (leader === env.RAFT_NODE_ID) this.ledIn = Number(term);
    });
  }

  signal(signal: NodeJS.Signals): void {
    this.process.signal(signal);
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    await this.process.end(signal);
  }

  fetch(path: string, init?: RequestInit): Promise<Response> {
    return fetch(`http://127.0.0.1:${this.env.PORT}${path}`, init);
  }

  /** The count of the article, or null if the request has failed. */
  async request(sku: string, init?: RequestInit): Promise<number | null> {
    try {
      const answer = await this.fetch(`/stock/${sku}`, init);
      const text = await answer.text();
      return answer.ok ? Number(text) : null;
    } catch {
      return null;
    }
  }
}

/** Sends each request to all replicas at once, and returns the number of requests. */
export async function addWithKeys(
  replicas: readonly Replica[],
  signal: AbortSignal,
): Promise<number> {
  let count = 0;
  while (!signal.aborted) {
    const init = { method: 'POST', headers: { 'idempotency-key': `add ${++count}` } };
    await until('a write succeeds', async () =>
      (await Promise.all(replicas.map((replica) => replica.request('keyed', init)))).some(Boolean),
    );
    await sleep(20);
  }
  return count;
}
