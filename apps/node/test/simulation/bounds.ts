import type { MinorityFault } from './faults.js';
import type { Delay, Episode } from './findings.js';
import type { Report } from './run.js';

/** The longest delay for each cause, in milliseconds. */
const limitsMs = {
  noWait: 100,
  shortWait: 500,
  election: 1500,
  silentNode: 2500,
  silentWatch: 4500,
  /** A call may try several silent connections of the pool of `fetch`, one after another. */
  silentPool: 6500,
};
/** The longest election timeout. No client can shorten the wait for a second round of votes. */
const splitVoteMs = 1000;

type Bounds = Record<Episode['target'], Record<Delay, keyof typeof limitsMs>>;

const closedNode: Bounds = {
  leader: {
    callMs: 'shortWait',
    oneUrlMs: 'shortWait',
    firstCallMs: 'shortWait',
    watchMs: 'shortWait',
  },
  follower: { callMs: 'noWait', oneUrlMs: 'noWait', firstCallMs: 'noWait', watchMs: 'noWait' },
};
const hungNode: Bounds = {
  leader: {
    callMs: 'election',
    oneUrlMs: 'election',
    firstCallMs: 'silentNode',
    watchMs: 'silentWatch',
  },
  follower: {
    callMs: 'noWait',
    oneUrlMs: 'shortWait',
    firstCallMs: 'shortWait',
    watchMs: 'silentWatch',
  },
};

const bounds: Record<MinorityFault, Bounds> = {
  crash: closedNode,
  'power loss': hungNode,
  pause: hungNode,
  'stalled disk': hungNode,
  'partition from peers': hungNode,
  'partition from clients': {
    ...hungNode,
    leader: { ...hungNode.leader, callMs: 'silentNode', oneUrlMs: 'silentNode' },
  },
  'partition from all': hungNode,
  'silent connections': {
    ...hungNode,
    leader: { ...hungNode.leader, callMs: 'silentPool', oneUrlMs: 'silentPool' },
  },
  // A watch stays at a removed node until that node's state is too old.
  removal: {
    leader: { ...closedNode.leader, watchMs: 'silentWatch' },
    follower: { ...closedNode.follower, oneUrlMs: 'shortWait', watchMs: 'silentWatch' },
  },
  'rolling restart': { leader: closedNode.leader, follower: closedNode.leader },
};

const delays = ['callMs', 'firstCallMs', 'oneUrlMs', 'watchMs'] as const;

/** An election may take two terms. Further terms excuse no further delay. */
function boundOf({ fault, target, terms }: Episode, delay: Delay): number {
  const name = bounds[fault as MinorityFault][target][delay];
  return limitsMs[name] + (name === 'election' && terms > 1 ? splitVoteMs : 0);
}

/** One line for each broken rule and each exceeded bound. */
export function failuresIn(reports: readonly Report[]): string[] {
  return reports.flatMap(({ seed, transport, violations, episodes }) => {
    const broken = Object.entries(violations).map(([rule, detail]) => `${rule}: ${detail}`);
    const exceeded = episodes.flatMap((episode) =>
      delays
        .filter((delay) => episode[delay] > boundOf(episode, delay))
        .map((delay) => `${delay} is ${episode[delay]} (${episode.fault}, ${episode.target})`),
    );
    return [...broken, ...exceeded].map((text) => `seed ${seed}, ${transport}: ${text}`);
  });
}

/** For each fault, target and transport: the median and the maximum of its episodes' longest delays. */
export function delayTable(reports: readonly Report[]): string {
  const all = reports.flatMap(({ seed, transport, episodes }) =>
    episodes.map((episode) => ({ ...episode, seed, transport })),
  );
  const columns = delays.flatMap((delay) =>
    ['channel', 'fetch'].map((transport) => ({ delay, transport })),
  );
  const rows = Object.keys(bounds).flatMap((fault) =>
    ['leader', 'follower'].map((target) => {
      const cells = columns.map(({ delay, transport }) => {
        const sorted = all
          .filter(
            (one) => one.fault === fault && one.target === target && one.transport === transport,
          )
          .sort((a, b) => a[delay] - b[delay]);
        const [median, worst] = [sorted[sorted.length >> 1], sorted.at(-1)];
        return median && worst ? `${median[delay]} / ${worst[delay]} (${worst.seed})` : '';
      });
      return [`${fault}, ${target}`, ...cells];
    }),
  );
  const head = [
    'median / maximum (its seed)',
    ...columns.map((one) => `${one.delay} ${one.transport}`),
  ];
  return [head, ...rows]
    .map((cells) =>
      cells
        .map((text, at) => text.padEnd(at === 0 ? 34 : 21))
        .join('')
        .trimEnd(),
    )
    .join('\n');
}
