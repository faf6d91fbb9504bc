import type { ProcessAction } from '@quorate/contract';

interface ProcessWords {
  readonly label: string;
  /** For example `Kill n1`. */
  readonly name: (node: string) => string;
  /** For example `Confirm kill n1`. */
  readonly confirm: (node: string) => string;
  readonly busy: (node: string) => string;
}

function process(label: string, doing: string): ProcessWords {
  return {
    label,
    name: (node) => `${label} ${node}`,
    confirm: (node) => `Confirm ${label.toLowerCase()} ${node}`,
    busy: (node) => `${doing} ${node}…`,
  };
}

const processes: Record<ProcessAction, ProcessWords> = {
  pause: process('Pause', 'Pausing'),
  resume: process('Resume', 'Resuming'),
  restart: process('Restart', 'Restarting'),
  start: process('Start', 'Starting'),
  stop: process('Stop', 'Stopping'),
  kill: process('Kill', 'Killing'),
  wipe: process('Wipe', 'Wiping'),
};

/** Actions and confirmations. */
export const actionWords = {
  processes,
  members: {
    promote: process('Promote', 'Promoting'),
    demote: process('Demote', 'Demoting'),
    remove: process('Remove', 'Removing'),
    transfer: {
      label: 'Hand leadership over',
      name: (node: string) => `Hand leadership over to ${node}`,
      confirm: (node: string) => `Hand over to ${node}`,
      busy: (node: string) => `Handing over to ${node}…`,
    },
    noMemberUp: 'No member is up.',
    noLeader: 'There is no leader: the membership cannot change.',
    onlyVoter: 'A cluster needs one voter.',
    underWay: 'An earlier change of the membership is not committed yet.',
    notUp: (node: string) => `${node} is not up.`,
  },
};
