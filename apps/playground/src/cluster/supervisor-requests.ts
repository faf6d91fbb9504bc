import { ProcessAction, type ProcessList, type SupervisorInfo } from '@quorate/contract';
import type { MachineCommand } from '@quorate/dashboard/backend';
import { checked, errorBody, HttpError } from '@quorate/http';
import type { Timeline } from '@quorate/raft-sim/parts';
import type { FileOperation } from '@quorate/raft/internals';
import { version } from '../../../../package.json';
import { startTime, type ClusterAnswer, type ClusterRequest } from '../protocol.js';
import { noClockError, type Machine } from './machine.js';
import { json } from './messages.js';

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
    machine.disk.wipe();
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
export async function answerSupervisor(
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
