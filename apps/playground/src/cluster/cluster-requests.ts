import { ProcessAction, type ProcessList, type SupervisorInfo } from '@quorate/contract';
import type { MachineCommand } from '@quorate/dashboard/backend';
import { checked, errorBody, HttpError } from '@quorate/http';
import type { FileOperation } from '@quorate/raft/internals';
import type { Timeline } from '@quorate/raft-sim/parts';
import { version } from '../../../../package.json';
import { type ClusterAnswer, type ClusterRequest, startTime } from '../protocol.js';
import { type Machine, noClockError } from './machine.js';
import { json } from './messages.js';
import type { NodeRequests } from './node-requests.js';

/** How long a page waits for a node that does not answer, ms of the cluster's time. */
const patienceMs = 10_000;

/** Whether a node answers the request without sending a message. Such a request does not change the run. */
export function onlyObserves({ method, path }: ClusterRequest): boolean {
  const { pathname, searchParams } = new URL(path, 'http://node');
  const isLocalRead = searchParams.get('consistency') === 'local' && !searchParams.has('minIndex');
  const isReport = /^\/(api|log|status)\b/.test(pathname);
  return method === 'HEAD' || (method === 'GET' && (isLocalRead || isReport));
}

/** The only request to a node that a page sends by itself. */
const isProbe = ({ path }: ClusterRequest) => path === '/health/live';

/** Answers what a page asks of the nodes of a simulation and of their supervisor. */
export class ClusterRequests {
  #nodes: NodeRequests | null = null;

  constructor(private readonly simulation: Fleet) {}

  /** See `Run`. */
  async prepare(request?: ClusterRequest): Promise<void> {
    if (this.#nodes !== null || (request && (request.node === null || isProbe(request)))) return;
    const { NodeRequests } = await import('./node-requests.js');
    this.#nodes = new NodeRequests((id) => this.simulation.machine(id)?.node ?? null);
  }

  /** See `Run`. */
  async answer(request: ClusterRequest): Promise<ClusterAnswer | null> {
    const { node } = request;
    if (node === null) return answerSupervisor(this.simulation, request);
    const machine = this.simulation.machine(node);
    if (!machine?.node || !(await this.#isAwake(machine))) return null;
    if (isProbe(request)) return json({ status: 'ok' });
    if (this.#nodes === null) throw new Error('Call prepare() before the first request to a node.');
    return this.#nodes.answer(machine.node, request);
  }

  /** A paused process answers when it is resumed, if the page still waits then. */
  #isAwake(machine: Machine): Promise<boolean> {
    const { timeline } = this.simulation;
    return new Promise((resolve) => {
      machine.lifetime?.enter(() => resolve(true));
      timeline.after(patienceMs, () => {
        timeline.expectPromises();
        resolve(false);
      });
    });
  }
}

const hourMs = 3_600_000;

/** What a visitor can do to a machine, with the clocks and disks of the simulator. */
const machineCommands: Readonly<Record<MachineCommand, (machine: Machine) => unknown>> = {
  'clock-fast': (machine) => machine.setClock({ rate: 1.2, aheadMs: 0 }),
  'clock-slow': (machine) => machine.setClock({ rate: 0.8, aheadMs: 0 }),
  'clock-ahead': (machine) => machine.setClock({ rate: 1, aheadMs: hourMs }),
  'clock-right': (machine) => machine.setClock(noClockError),
  'power-cut': (machine) => machine.cutPower(),
  'torn-write': ({ disk }) => {
    const matches = ({ kind, path }: FileOperation) => kind === 'write' && path.endsWith('.log');
    disk.crashPoint = { matches, left: 1 };
  },
  'lose-disk': async (machine) => {
    machine.kill();
    machine.wipe();
    await machine.start();
  },
};

/** The machines of a simulation, as its supervisor sees them. */
export interface Fleet {
  readonly timeline: Timeline;
  readonly machines: readonly Machine[];
  machine(id: string): Machine | undefined;
  /** Adds a machine whose node belongs to no cluster. */
  add(): Machine;
  remove(machine: Machine): void;
}

const maxMachines = 9;

export function supervisorInfo(): SupervisorInfo {
  return { pid: 1, version, startedAt: startTime, dataDir: '', maxNodes: maxMachines };
}

function processList({ machines }: Fleet): ProcessList {
  return { processes: machines.map((machine) => machine.describe()) };
}

/** Answers what dashboards ask of the supervisor: to start and end processes. */
async function answerSupervisor(
  simulation: Fleet,
  { method, path }: ClusterRequest,
): Promise<ClusterAnswer> {
  if (method === 'HEAD') return json(null);
  const [pathname = ''] = path.split('?');
  const [, , , id, action = ''] = pathname.split('/');
  if (id === undefined) {
    if (simulation.machines.length >= maxMachines) {
      const message = `There are ${maxMachines} nodes, which is the limit.`;
      throw new HttpError(409, errorBody('limit-reached', message));
    }
    const machine = simulation.add();
    await machine.start();
    return json(machine.describe(), 201);
  }
  const machine = machineOf(simulation, decodeURIComponent(id));
  if (method === 'DELETE') {
    simulation.remove(machine);
    return json(processList(simulation));
  }
  if (action === 'log') return json({ lines: [], earlier: 0 });
  if (action === 'wipe' && machine.isUp) {
    const message = `${machine.id} is ${machine.state}: stop it first.`;
    throw new HttpError(409, errorBody('conflict', message));
  }
  if (isMachineCommand(action)) await machineCommands[action](machine);
  else await machine[checked(action, ProcessAction)]();
  return json(machine.describe());
}

function machineOf({ machines }: Fleet, id: string): Machine {
  const machine = machines.find((one) => one.id === id);
  if (machine !== undefined) return machine;
  throw new HttpError(404, errorBody('not-found', `There is no node '${id}' here.`));
}

function isMachineCommand(action: string): action is MachineCommand {
  return Object.hasOwn(machineCommands, action);
}
