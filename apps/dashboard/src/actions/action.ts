import type { Grade } from './what-if/grade.js';
import type { WhatIf } from './what-if/what-if.js';

/** The names of the groups of actions, in the order of the palette and the help. */
export const groupNames = {
  go: 'Go to',
  node: 'Nodes',
  member: 'Membership',
  fault: 'Faults',
  data: 'Keys',
  time: 'Playback',
  view: 'View',
};
export type Group = keyof typeof groupNames;

/** An action as data. Buttons, menus, shortcuts, palette and help use the same list. */
export interface Action {
  /** Unique on the page, for example `kill:n1`. */
  readonly id: string;
  readonly group: Group;
  /** The node that it affects; null for none. */
  readonly node: string | null;
  /** The label of the button, for example `Kill`. */
  readonly label: string;
  /** The full name, for example `Kill n1`. Used by screen readers and tests. */
  readonly name: string;
  /** Further words by which the palette finds it. */
  readonly keywords?: string;
  /** The shortcut: one key, or two in succession such as `g c`; null for none. */
  readonly key: string | null;
  /** The confirmation that it needs; null for none. Healing and undoing never need one. */
  readonly confirm: Confirm | null;
  /** The label while it runs, for example `Killing n1…`; null otherwise. */
  readonly busy: string | null;
  /** Why it is not available now; null if it is. */
  readonly unavailable: string | null;
  /** Whether only the node's menu and the palette list it. */
  readonly menuOnly: boolean;
  /** Whether it is available while the page shows the past. It still changes the present cluster. */
  readonly inPast: boolean;
  /** Whether it deletes data, removes a member, or cuts the links of the quorum. */
  readonly loses: boolean;
  readonly run: () => void;
}

export interface Confirm {
  readonly grade: Grade;
  /** For example `Confirm kill n1`. */
  readonly name: string;
  /** The effect, in sentences. */
  readonly impact: string;
  /** Voters, quorum and tolerance before and after; null for no table. */
  readonly whatIf: WhatIf | null;
  /** The word to type if the grade is `typed`, for example `n1`. */
  readonly word: string;
  /** A checkbox in the dialog. If the user checks it, its `run` replaces that of the action. */
  readonly option?: Pick<Action, 'label' | 'run'>;
}

/** Groups that change the cluster. */
const onCluster: readonly Group[] = ['node', 'member', 'fault', 'data'];

export const changesCluster = ({ group }: Action): boolean => onCluster.includes(group);

type Simple = Pick<Action, 'id' | 'group' | 'name' | 'run'> & Partial<Action>;

/** Creates an action. By default, it needs no confirmation and is always available. */
export function action(simple: Simple): Action {
  const defaults = {
    node: null,
    key: null,
    confirm: null,
    busy: null,
    unavailable: null,
    menuOnly: false,
    inPast: false,
    loses: false,
  };
  return { ...defaults, label: simple.name, ...simple };
}

/** Groups the actions. Empty groups are left out. */
export function byGroup(actions: readonly Action[]): { group: Group; actions: Action[] }[] {
  return (Object.keys(groupNames) as Group[])
    .map((group) => ({ group, actions: actions.filter((one) => one.group === group) }))
    .filter((section) => section.actions.length > 0);
}

/** Whether data, a member or the quorum would be lost. Only these actions are red. */
export const isLoss = ({ loses, confirm }: Action): boolean => loses || confirm?.grade === 'typed';

/** Kinds of actions on a node, the most useful first. */
const addingKinds = ['start', 'resume', 'bootstrap', 'join', 'promote'];
const processKinds = ['kill', 'restart', 'pause', 'transfer'];
/** For a node whose process this page does not control. */
const remoteKinds = ['snapshot', 'transfer'];

/** Chooses, from the actions on one node, those that get a button. */
export function mainActionsOf(actions: readonly Action[]): Action[] {
  const candidates = actions.filter(({ menuOnly }) => !menuOnly);
  const ofKinds = (kinds: readonly string[]) =>
    kinds.flatMap((kind) => candidates.filter(({ id }) => id.startsWith(`${kind}:`)));
  const hasProcess = ofKinds(['start', 'kill']).length > 0;
  return ofKinds([...addingKinds, ...(hasProcess ? processKinds : remoteKinds)]).slice(0, 4);
}
