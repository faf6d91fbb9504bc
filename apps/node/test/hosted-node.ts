import type { EmbedOptions } from '@quorate/embed';
import {
  describeStartFailure,
  Log,
  readConfig,
  type RunningNode,
  startNode,
  toLines,
} from '@quorate/embed/internals';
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
    const output: string[] = [];
    this.#output = output;
    const config = readConfig(this.environment(env), false);
    const log = new Log(
      toLines({ ...config.log, node: config.id, write: (line) => output.push(line) }),
    );
    try {
      this.#running = await startNode(config, log, { server: this.server, states: this.states });
    } catch (error) {
      throw new Error(describeStartFailure(error, config), { cause: error });
    }
  }

  async stop(): Promise<void> {
    const running = this.#running;
    this.#running = null;
    await running?.close();
  }

  get output(): string {
    return this.#output.join('');
  }
}
