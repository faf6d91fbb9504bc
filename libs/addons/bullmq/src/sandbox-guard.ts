import type { WorkerOptions } from 'bullmq';

const message =
  'A sandboxed processor has created a BullMQ queue, which would use Redis instead of Quorate. Call setDefaultBackendFactory(createBackend(connect(url))) at the top of its file. If you do mean Redis, call setDefaultBackendFactory() there.';

/**
 * Runs before the processor's file, whose own `setDefaultBackendFactory` replaces this backend. The
 * main file of a sandbox belongs to BullMQ, so it resolves the worker's copy. A process that the
 * processor forks inherits this module, and may have no BullMQ.
 */
const guard = `import { createRequire } from 'node:module';
let bullmq;
try { bullmq = createRequire(process.argv[1])('bullmq'); } catch {}
bullmq?.setDefaultBackendFactory?.(() => { throw new Error(${JSON.stringify(message)}); });`;

const preload = `--import=data:text/javascript,${encodeURIComponent(guard)}`;

/**
 * Gives the sandboxes of a worker a default backend that throws, because BullMQ's own is Redis,
 * where no worker would look for their jobs. The worker reads these options after it has created
 * its backend.
 */
export function guardSandboxes(options: Partial<WorkerOptions>): void {
  const field = options.useWorkerThreads ? 'workerThreadsOptions' : 'workerForkOptions';
  const given = options[field]?.execArgv ?? process.execArgv.map(withFreeDebugPort);
  const execArgv = [preload, ...given.filter((argument) => argument !== preload)];
  Object.assign(options, { [field]: { ...options[field], execArgv } });
}

/** BullMQ does the same when it passes on the arguments of this process, whose port is taken. */
function withFreeDebugPort(argument: string): string {
  return argument.replace(/^(--inspect(?:-brk|-wait|-port)?)(=.*)?$/, '$1=0');
}
