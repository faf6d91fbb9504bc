import type { ProcessAction } from '@quorate/contract';
import type { Group } from './action.js';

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

const groups: Record<Group, string> = {
  go: 'Go to',
  node: 'Nodes and their processes',
  member: 'Membership',
  fault: 'Faults',
  data: 'Keys',
  time: 'Time',
  view: 'This page',
};

/** Actions and confirmations. */
export const actions = {
  groups,
  processes,
  needsRole: (role: string) => `This needs a token with the role ${role}.`,
  writesOnly: (prefixes: readonly string[]) =>
    `Your token writes only under ${prefixes.join(', ')}`,
  past: 'The page shows the past. Go back to live to do this.',
  recorded: 'The page shows a recording. Go back to the live cluster to do this.',
  noSupervisor: 'The supervisor does not answer.',
  bootstrap: {
    label: 'Make it the first member',
    name: (node: string) => `Make ${node} the first member`,
    busy: (node: string) => `${node} is creating a cluster…`,
  },
  join: {
    label: 'Join',
    name: (node: string) => `Join ${node}`,
    busy: (node: string) => `Joining ${node}…`,
  },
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
  nodes: {
    forget: {
      label: 'Forget',
      name: (node: string) => `Forget ${node}`,
      confirm: (node: string) => `Forget ${node}`,
      busy: (node: string) => `Forgetting ${node}…`,
    },
    election: {
      label: 'Force an election',
      name: (node: string) => `Force an election at ${node}`,
      confirm: (node: string) => `Confirm election at ${node}`,
      busy: (node: string) => `${node} is starting an election…`,
    },
    snapshot: {
      label: 'Take a snapshot',
      name: (node: string) => `Take a snapshot on ${node}`,
      busy: (node: string) => `${node} is taking a snapshot…`,
    },
  },
  help: 'Show the shortcuts',
  palette: 'Search all actions',
  write: 'Write a key',
  search: 'Search the keys',
  theme: 'Change theme',
  settings: 'Settings',
  add: 'Add a node',
  adding: 'Adding a node…',
  addInSteps: 'Add a node step by step',
  more: (node: string) => `More actions on ${node}`,
  goTo: (place: string) => `Go to ${place}`,
  confirm: {
    type: (word: string) => `Type ${word} to confirm`,
    cancel: 'Cancel',
    takeBack: 'Esc cancels.',
    on: (node: string) => `Actions on ${node}`,
  },
};
