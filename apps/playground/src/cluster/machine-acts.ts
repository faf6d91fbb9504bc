import type { MachineCommand } from '@quorate/dashboard/backend';
import type { FileOperation } from '@quorate/raft/internals';
import { type Machine, noClockError } from './machine.js';

const hourMs = 3_600_000;

/** What a visitor can do to a machine, with the clocks and disks of the simulator. */
export const machineCommands: Readonly<Record<MachineCommand, (machine: Machine) => unknown>> = {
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

export function isMachineCommand(action: string): action is MachineCommand {
  return Object.hasOwn(machineCommands, action);
}
