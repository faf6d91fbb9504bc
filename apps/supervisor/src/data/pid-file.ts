import { spawnSync } from 'node:child_process';
import { linkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { isWindows } from '@quorate/contract';
import { processStat, removeFile } from '@quorate/system';
import { z } from 'zod';
import { SupervisorError } from '../errors.js';
import { readJson, writeJson } from './data-directory.js';
import { acceptsConnections, openLivenessSocket, type LivenessSocket } from './liveness-socket.js';

/** Identifies a process, also if a later process gets the same pid. */
const ProcessIdentity = z.object({
  pid: z.number().int().positive(),
  /** When the process started, in the system's own format. null if that is unknown. */
  startTime: z.string().nullable(),
});
type ProcessIdentity = z.infer<typeof ProcessIdentity>;

const Contents = z.object({
  supervisor: ProcessIdentity,
  /** The name of the supervisor's `LivenessSocket`. */
  socket: z
    .string()
    .regex(/^supervisor\.\w+$/)
    .optional(),
  /** The port of the dashboard. */
  port: z.number().int(),
  nodes: z.array(ProcessIdentity.extend({ id: z.string() })),
});
type Contents = z.infer<typeof Contents>;

/** Milliseconds for nodes to end by themselves after their supervisor has ended. */
const leaveMs = 5000;
/** Milliseconds for a killed process to end. It may first have to finish a disk operation in the kernel. */
const killMs = 10_000;

export interface RunningNode {
  id: string;
  pid: number;
}

/**
 * The file `processes.json` in the data directory lists the running processes. It prevents that two supervisors
 * use the directory. It also lets the next supervisor find the nodes of one that was killed: a paused node
 * cannot end by itself.
 */
export class PidFile {
  readonly #file: string;
  readonly #contents: Omit<Contents, 'nodes'>;

  private constructor(
    file: string,
    contents: Omit<Contents, 'nodes'>,
    private readonly livenessSocket: LivenessSocket | null,
  ) {
    this.#file = file;
    this.#contents = contents;
  }

  /**
   * Reserves the data directory for this process. Call `endLeftovers` first.
   * @param port the port of the dashboard, for the error message of a second supervisor
   * @throws SupervisorError `already-running`
   */
  static async acquire(dataDir: string, port: number): Promise<PidFile> {
    const file = fileIn(dataDir);
    const livenessSocket = await openLivenessSocket(dataDir);
    const contents = { supervisor: identify(process.pid), socket: livenessSocket?.name, port };
    const draft = `${file}.${process.pid}`;
    writeJson(draft, { ...contents, nodes: [] });
    try {
      linkSync(draft, file);
    } catch (error) {
      livenessSocket?.end();
      if (!isErrno(error, 'EEXIST')) throw error;
      throw alreadyRunning(dataDir, read(file));
    } finally {
      removeFile(draft);
    }
    return new PidFile(file, contents, livenessSocket);
  }

  record(nodes: readonly RunningNode[]): void {
    writeJson(this.#file, {
      ...this.#contents,
      nodes: nodes.map(({ id, pid }) => ({ id, ...identify(pid) })),
    });
  }

  release(): void {
    removeFile(this.#file);
    this.livenessSocket?.end();
  }
}

/**
 * Ends the nodes that still run after their supervisor was killed, and returns them. Takes about 5 seconds. Does
 * nothing while the supervisor runs.
 */
export async function endLeftovers(dataDir: string): Promise<RunningNode[]> {
  const file = fileIn(dataDir);
  const contents = read(file);
  if (!contents || isAlive(contents.supervisor)) return [];
  const { socket } = contents;
  if (socket !== undefined && (await acceptsConnections(dataDir, socket))) return [];
  const leftovers = contents.nodes.filter(isAlive);
  // A resumed node notices that its supervisor has ended, and shuts down.
  for (const { pid } of leftovers) signal(pid, 'SIGCONT');
  for (const { pid } of await stillThere(leftovers, leaveMs)) signal(pid, 'SIGKILL');
  const remaining = await stillThere(leftovers, killMs);
  if (remaining.length > 0) {
    const pids = remaining.map(({ pid }) => pid).join(', ');
    throw new SupervisorError(
      'already-running',
      `Nodes of an earlier start still run, and killing them had no effect (pid ${pids}): end them first.`,
    );
  }
  if (socket !== undefined) removeFile(join(dataDir, socket));
  // Another supervisor may have reserved the directory meanwhile.
  if (isDeepStrictEqual(read(file), contents)) removeFile(file);
  return leftovers.map(({ id, pid }) => ({ id, pid }));
}

function fileIn(dataDir: string): string {
  return join(dataDir, 'processes.json');
}

function read(file: string): Contents | null {
  return readJson(
    file,
    Contents,
    'Make sure that no node of this directory is running, then remove the file.',
  );
}

function alreadyRunning(dataDir: string, holder: Contents | null): SupervisorError {
  const who = holder
    ? `(pid ${holder.supervisor.pid}) already runs on ${dataDir}; its dashboard is http://127.0.0.1:${holder.port}`
    : `is starting or stopping on ${dataDir}`;
  return new SupervisorError(
    'already-running',
    `A supervisor ${who}. Stop it first, or start a separate cluster with its own --data-dir, --port, --http-port and --raft-port.`,
  );
}

async function stillThere<T extends ProcessIdentity>(processes: T[], ms: number): Promise<T[]> {
  const deadline = Date.now() + ms;
  while (processes.some(isAlive) && Date.now() < deadline) await sleep(20);
  return processes.filter(isAlive);
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if (!isErrno(error, 'ESRCH')) throw error;
  }
}

export function identify(pid: number): ProcessIdentity {
  return { pid, startTime: startTimeOf(pid) };
}

/** Returns false if it is not certain, so that no other process is ended by mistake. */
export function isAlive({ pid, startTime }: ProcessIdentity): boolean {
  return startTime !== null && startTimeOf(pid) === startTime;
}

function isErrno(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}

/** Null if the process does not run. A zombie counts as ended. */
function startTimeOf(pid: number): string | null {
  // Windows has no `ps`, and leaves no nodes to find: it ends them together with their supervisor.
  if (isWindows()) return null;
  return process.platform === 'linux' ? startTimeInProc(pid) : startTimeFromPs(pid);
}

function startTimeFromPs(pid: number): string | null {
  const { status, stdout } = spawnSync('ps', ['-o', 'state=', '-o', 'lstart=', '-p', `${pid}`], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C', TZ: 'UTC' },
  });
  return status === 0 ? (/^[^Z]\S*\s+(.+)/.exec(stdout.trim())?.[1] ?? null) : null;
}

function startTimeInProc(pid: number): string | null {
  const stat = processStat(pid);
  return stat === null || stat.state === 'Z' || stat.state === 'X' ? null : stat.startTime;
}
