import type { EmbedOptions } from '@quorate/embed';
import {
  describeStartFailure,
  Log,
  type RunningNode,
  startNode,
  toLines,
} from '@quorate/embed/internals';
import { serve } from '@quorate/node/server';
import { type Config, readConfig } from '@quorate/settings';
import { ClusterNode } from './cluster-node.js';

/**
 * A node in the process of the tests, with real ports and a real volume. It starts much faster than a
 * `NodeProcess`, which is only needed for signals and exit codes.
 */
export class HostedNode extends ClusterNode {
  /** The states for the next start. */
  states: NonNullable<EmbedOptions['states']> = {};
  /** The option `limits` for the next start. */
  prefixLimits: NonNullable<Config['prefixLimits']> = new Map();
  server = serve();
  #running: RunningNode | null = null;
  #output: string[] = [];

  async start(env: NodeJS.ProcessEnv = {}): Promise<void> {
    const { server, states, prefixLimits } = this;
    this.#running = await this.run(env, (config, log) =>
      startNode({ ...config, prefixLimits }, log, { server, states }),
    );
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    await running?.close();
  }

  get output(): string {
    return this.#output.join('');
  }

  /** Runs `work` with the node's settings and a new log. Rejects with the message that the program would print. */
  async run<T>(env: NodeJS.ProcessEnv, work: (config: Config, log: Log) => Promise<T>): Promise<T> {
    const output: string[] = [];
    this.#output = output;
    const config = readConfig(this.environment(env), false);
    const log = new Log(
      toLines({ ...config.log, node: config.id, write: (line) => output.push(line) }),
    );
    try {
      return await work(config, log);
    } catch (error) {
      throw new Error(describeStartFailure(error, config), { cause: error });
    }
  }
}
