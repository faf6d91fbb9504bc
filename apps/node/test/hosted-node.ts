import type { EmbedOptions } from '@quorate/embed';
import {
  type Config,
  describeStartFailure,
  Log,
  readConfig,
  type RunningNode,
  startNode,
  toLines,
} from '@quorate/embed/internals';
import { offlineCommand } from '../src/offline/command.js';
import { serve } from '../src/server.js';
import { ClusterNode } from './cluster-node.js';

/**
 * A node in the process of the tests, with real ports and a real volume. It starts much faster than a
 * `NodeProcess`, which is only needed for signals and exit codes.
 */
export class HostedNode extends ClusterNode {
  /** The states for the next start. */
  states: NonNullable<EmbedOptions['states']> = {};
  server = serve();
  #running: RunningNode | null = null;
  #output: string[] = [];

  async start(env: NodeJS.ProcessEnv = {}): Promise<void> {
    const { server, states } = this;
    this.#running = await this.#run(env, (config, log) =>
      startNode(config, log, { server, states }),
    );
  }

  /** Runs a command such as `restore` for the volume of the stopped node, and returns its report. */
  offline(args: readonly string[], env: NodeJS.ProcessEnv = {}): Promise<string> {
    return this.#run(env, offlineCommand(args)!);
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    await running?.close();
  }

  get output(): string {
    return this.#output.join('');
  }

  /** Begins a new log. Rejects with the message that the program would print. */
  async #run<T>(env: NodeJS.ProcessEnv, run: (config: Config, log: Log) => Promise<T>): Promise<T> {
    const output: string[] = [];
    this.#output = output;
    const config = readConfig(this.environment(env), false);
    const log = new Log(
      toLines({ ...config.log, node: config.id, write: (line) => output.push(line) }),
    );
    try {
      return await run(config, log);
    } catch (error) {
      throw new Error(describeStartFailure(error, config), { cause: error });
    }
  }
}
