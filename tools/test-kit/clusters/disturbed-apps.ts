import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, onTestFinished } from 'vitest';
import { Program, until } from '../index.mjs';

// For tests that kill and pause the processes of an application, and then check what the processes have printed.

/** The seed decides the order of the faults. The timing differs in each run. */
export const seed = Number(process.env.SEED ?? 1);

/** A line of JSON that a process has printed. */
export interface Line {
  /** The name of the `App`. */
  readonly from: string;
  readonly type: string;
  readonly id: string;
  readonly cursor?: string;
}

/** A process of the application. It starts again after each exit, with the last cursor that it has reported. */
export class App {
  program!: Program;
  hasReported = false;
  #isWanted = true;
  readonly #runs: Promise<void>;

  constructor(
    private readonly script: string,
    readonly name: string,
    private readonly settings: object,
    private readonly onLine: (line: Line) => void,
  ) {
    this.#runs = this.#keepRunning();
    onTestFinished(() => this.stop('SIGKILL'));
  }

  async stop(signal: NodeJS.Signals): Promise<void> {
    this.#isWanted = false;
    await this.end(signal);
    await this.#runs;
  }

  async end(signal: NodeJS.Signals): Promise<void> {
    const { program } = this;
    program.signal(signal);
    await until(`${this.name} ends at ${signal}`, () => !program.isRunning);
    await program.exit;
  }

  async pause(ms: number): Promise<void> {
    const { program } = this;
    program.signal('SIGSTOP');
    await pause(ms);
    program.signal('SIGCONT');
  }

  async #keepRunning(): Promise<void> {
    const settings = { ...this.settings };
    let starts = 0;
    while (this.#isWanted) {
      const argument = JSON.stringify({ ...settings, name: `${this.name}.${starts++}` });
      this.program = Program.node([this.script, argument], {
        name: this.name,
        keptCharacters: 500,
      });
      this.hasReported = false;
      createInterface(this.program.child.stdout!).on('line', (line) => {
        const report = { ...(JSON.parse(line) as Line), from: this.name };
        this.onLine(report);
        this.hasReported = true;
        if (report.cursor) Object.assign(settings, { after: report.cursor });
      });
      const { code } = await this.program.exit;
      expect.soft([code ?? 0, this.program.stderr], `the end of ${this.name}`).toEqual([0, '']);
    }
  }
}

export type Step = readonly [name: string, run: () => Promise<unknown>];

/** Runs the steps in an order that follows from the seed. */
export async function runShuffled(steps: Step[]) {
  const orders = fc.noBias(fc.shuffledSubarray(steps, { minLength: steps.length }));
  for (const [name, run] of (await fc.sample(orders, { seed, numRuns: 1 })).flat()) {
    console.log(name);
    await run();
  }
}

export function expectNone(findings: Record<string, readonly unknown[]>) {
  for (const [what, found] of Object.entries(findings)) {
    expect.soft(found.slice(0, 5), `${found.length} ${what}`).toEqual([]);
  }
}
