import type { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { offlineCommand } from '../src/offline/command.js';

/** Runs a command such as `restore` on the volume of a stopped node, and returns its report. */
export function runOffline(node: HostedNode, args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  return node.run(env, offlineCommand(args)!);
}
