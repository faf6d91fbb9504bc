import type { MinorityFault } from './faults.js';
import type { Delay, Episode } from './findings.js';
import type { Report } from './run.js';

type Bounds = Record<Episode['target'], Record<Delay, number>>;

// In milliseconds. The client of 0.16 stays within them in 1,000 seeds.
const noWait = 100;
const election = 1500;
/** The longest election timeout. No client can shorten the wait for another round. */
const splitVote = 1000;
const silentNode = 2500;
const silentWatch = 4500;

const closedNode: Bounds = {
  leader: { callMs: 500, firstCallMs: 500, watchMs: 500 },
  follower: { callMs: noWait, firstCallMs: noWait, watchMs: noWait },
};
const hungNode: Bounds = {
  leader: { callMs: election, firstCallMs: silentNode, watchMs: silentWatch },
  follower: { callMs: noWait, firstCallMs: 500, watchMs: silentWatch },
};

const bounds: Record<MinorityFault, Bounds> = {
  crash: closedNode,
  'power loss': hungNode,
  pause: hungNode,
  'stalled disk': hungNode,
  'partition from peers': hungNode,
  'partition from clients': { ...hungNode, leader: { ...hungNode.leader, callMs: silentNode } },
  'partition from all': hungNode,
  // A call may try several silent connections of the pool of `fetch`, one after another.
  'silent connections': { ...hungNode, leader: { ...hungNode.leader, callMs: 6500 } },
  'rolling restart': { leader: closedNode.leader, follower: closedNode.leader },
};

const delays = ['callMs', 'firstCallMs', 'watchMs'] as const;

function boundOf({ fault, target, terms }: Episode, delay: Delay): number {
  const bound = bounds[fault as MinorityFault][target][delay];
  return bound === election ? bound + Math.max(terms - 1, 0) * splitVote : bound;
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
