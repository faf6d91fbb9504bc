import type { SupervisorSkew } from '../api/supervisor-stream.js';
import type { Choices } from '../state/preferences.svelte.js';
import type { Notice } from '../state/notices.svelte.js';
import { failureWords } from '../text/failure.js';
import { duration } from '../text/notation.js';
import { count, list, type Sentences } from '../text/phrases.js';

type ChoiceWords = { readonly [Name in keyof Choices]: Record<Choices[Name], string> };

const choices: ChoiceWords = {
  theme: { system: 'As the system', light: 'Light', dark: 'Dark', contrast: 'High contrast' },
  motion: { system: 'As the system', reduced: 'Reduced' },
  density: { comfortable: 'Comfortable', compact: 'Compact' },
  shortcuts: { on: 'On', off: 'Off' },
};

const choiceTitles: Record<keyof Choices, string> = {
  theme: 'Colours',
  motion: 'Motion',
  density: 'Density',
  shortcuts: 'Single-key shortcuts',
};

const notices: Sentences<Notice> = {
  failed: ({ problem }) => failureWords.explain(problem),
  replaced: () => 'This is a new cluster. The history of the old one was cleared.',
  returned: ({ node, events, missing }) =>
    missing > 0
      ? `Reconnected to ${node}: ${count(events, 'event')} received, ${count(missing, 'event')} missing. The feed shows where.`
      : `Reconnected to ${node}: ${count(events, 'event')} received, none missing.`,
};

const supervisorSkew: Sentences<SupervisorSkew> = {
  version: ({ supervisor, page }) =>
    `The supervisor has version ${supervisor}, this page ${page}. Some features may be missing.`,
  unreadable: () => 'The supervisor uses a protocol version that this page cannot read.',
};

/** The frame around every page. */
export const shellWords = {
  skip: 'Skip to the page',
  pages: {
    cluster: 'Cluster',
    nodes: 'Nodes',
    data: 'Data',
    timeline: 'Timeline',
    metrics: 'Metrics',
  },
  navigation: 'Pages',
  announcements: 'Announcements',
  all: 'All',
  loading: 'Loading the page…',
  notLoaded: (problem: string) => `This page could not be loaded: ${problem}`,
  missing: {
    title: 'Page not found',
    text: (name: string) => `There is no page “${name}”.`,
    toCluster: 'Go to the Cluster page',
  },
  close: 'Close',
  inspector: {
    titles: {
      message: 'Message',
      entry: 'Entry',
      between: 'Link',
      messages: 'Messages',
    },
    width: 'Width of this column',
  },
  bar: {
    cluster: (id: string) => `Cluster ${id}`,
    simulation: 'Simulation',
    back: 'To your cluster',
    term: 'term',
    leader: 'leader',
    none: 'none',
    tolerates: 'tolerates',
    search: 'Search',
    lessons: 'Lessons',
    settings: 'Settings',
    shortcuts: 'Keyboard shortcuts',
  },
  connection: {
    supervisor: {
      connecting: 'Connecting to the supervisor',
      open: 'Supervisor connected',
      closed: 'Supervisor unreachable, trying again',
    },
    live: 'Live',
    heard: (some: number, all: number) => `${some} of ${count(all, 'node')} connected`,
    past: (clock: string) => `As it was at ${clock}`,
    goLive: 'Back to live',
  },
  banner: {
    old: (ms: number | null) =>
      ms === null
        ? 'No contact yet.'
        : `The page shows the last known state, from ${duration(ms)} ago.`,
    again: 'Retrying once a second.',
    retry: 'Retry now',
    skew: (who: readonly string[]) =>
      `${list(who)} ${who.length === 1 ? 'uses' : 'use'} a protocol version that this page cannot read.`,
    supervisorSkew,
    reload: 'Reload the page',
    enterToken: 'Enter a token',
    unprotected: (who: readonly string[]) =>
      `Everybody in the network can change and delete all data of ${list(who)}, and remove members. To prevent this, set QUORATE_TOKENS_FILE. If it is intended, set QUORATE_INSECURE=on.`,
    openPeerPort: (who: readonly string[]) =>
      `The peer port of ${list(who)} has no TLS. Everybody who reaches it can read and change all data without a token. The command quorate init creates the certificates.`,
    warnings: 'Warnings',
    notices: 'Notices',
    dismiss: 'Dismiss',
  },
  notices,
  token: {
    title: 'Enter your token',
    missing: 'The nodes of this cluster need a token.',
    wrong: 'The nodes do not know this token. It may have been replaced.',
    field: 'Token',
    kept: 'This browser tab keeps it until you close the tab.',
    replaces: 'The page uses this token instead of the present one.',
    role: (role: string) => `Role: ${role}`,
    allows: {
      reader: 'This token can only read.',
      writer: 'This token can read and write keys, but not change the cluster.',
      operator: 'This token can change keys and the cluster.',
    },
    reads: 'This token reads only',
    writes: 'It writes only',
    limited: 'A token that is limited to prefixes gets no messages, log entries or backups.',
    own: 'Your token',
    another: 'Use another token',
    forget: 'Forget token',
    use: 'Use this token',
  },
  settings: { title: 'Settings', choices, choiceTitles },
  palette: {
    title: 'What do you want to do?',
    field: 'Search all actions',
    none: 'No matching action.',
  },
  help: {
    title: 'Keyboard shortcuts',
    onNodes: 'When the focus is on a node’s panel or row',
    escape: 'Cancel a confirmation; close a panel',
    off: 'Single-key shortcuts are off. Turn them on in the settings.',
    then: 'then',
  },
};
