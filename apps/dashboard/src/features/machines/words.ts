import type { MachineCommand } from '../../api/backend.js';

interface MachineWords {
  readonly label: string;
  /** For example `Cut the power of n1`. */
  readonly name: (node: string) => string;
  /** What to expect, in one or two short sentences. */
  readonly effect: (node: string) => string;
}

/** What a visitor of the playground can do to the machine of a node. */
export const machineWords: {
  readonly commands: Record<MachineCommand, MachineWords>;
} = {
  commands: {
    'clock-fast': {
      label: 'Clock 20% fast',
      name: (node) => `Run the clock of ${node} 20% fast`,
      effect: (node) =>
        `The timeouts of ${node} end early. When the leader fails, ${node} is often the first candidate.`,
    },
    'clock-slow': {
      label: 'Clock 20% slow',
      name: (node) => `Run the clock of ${node} 20% slow`,
      effect: (node) =>
        `The timeouts of ${node} end late. When the leader fails, another node is usually the first candidate.`,
    },
    'clock-ahead': {
      label: 'Clock jumps ahead one hour',
      name: (node) => `Set the clock of ${node} ahead by one hour`,
      effect: () => 'The leader stays: timeouts use another clock, which never jumps.',
    },
    'clock-right': {
      label: 'Correct the clock',
      name: (node) => `Correct the clock of ${node}`,
      effect: (node) => `The clock of ${node} shows the right time again, at normal speed.`,
    },
    'power-cut': {
      label: 'Cut the power',
      name: (node) => `Cut the power of ${node}`,
      effect: (node) =>
        `${node} stops and may lose writes that are not synced to its disk. The cluster loses no committed write.`,
    },
    'torn-write': {
      label: 'Cut the power in the next write',
      name: (node) => `Cut the power of ${node} in its next write`,
      effect: (node) =>
        `${node} stops during its next write to the log. If that is longer than 512 bytes, it may be incomplete: ${node} then removes it at its next start.`,
    },
    'lose-disk': {
      label: 'Lose the disk',
      name: (node) => `Lose the disk of ${node}`,
      effect: (node) =>
        `${node} restarts with an empty disk. It votes again after it has copied the log from the leader.`,
    },
  },
};
