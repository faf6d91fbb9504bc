import {
  describeStartFailure,
  type Log,
  type StartingNode,
  startNode,
} from '@quorate/embed/internals';
import type { Config } from '@quorate/settings';
import { startServer } from '../start-server.js';
import { limitStop, stopOnRequest, stopOrExit } from './stop-on-request.js';

/** Runs the node, through all its restarts, until the process ends. Resolves when the node first accepts requests. */
export async function runNode(config: Config, log: Log): Promise<void> {
  let isEnding = false;
  /** The only reference to the current run, so that the store of an earlier run can be collected. */
  let stop: () => Promise<void>;

  async function run(): Promise<void> {
    let stopping: Promise<void> | undefined;
    const restart = async () => {
      const { node } = await starting;
      if (stopping !== undefined) return;
      log.info('restart requested: stopping');
      // A handover that fails takes an election timeout.
      const limit = limitStop(log, node.status.timing.electionMs[1]);
      await stop();
      clearTimeout(limit);
      // Waiting here would keep the old store alive while the new one loads.
      if (!isEnding) void run();
    };
    const start = (node: StartingNode) =>
      startServer(node, { kill, restart: () => void restart(), isSupervised: config.isSupervised });
    const starting = startNode(config, log, { server: { start } }).catch(exitUnstarted);
    stop = () => (stopping ??= stopOrExit(async () => (await starting).close(), log));
    await starting;
  }

  function exitUnstarted(error: unknown): never {
    const cause = describeStartFailure(error, config);
    log.error(`not started: ${cause}`);
    // Only for the supervisor. Another parent may take any message as the sign that the node is ready.
    if (process.env.QUORATE_SUPERVISED === 'on') process.send?.({ startFailure: cause });
    process.exit(1);
  }

  const firstStart = run();
  stopOnRequest(() => {
    isEnding = true;
    return stop();
  }, log);
  await firstStart;
}

function kill(): never {
  process.kill(process.pid, 'SIGKILL');
  // Process 1 of a container survives its own SIGKILL: see pid_namespaces(7). A shell reports that signal as 137.
  process.exit(137);
}
