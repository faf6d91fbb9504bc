import { Applications, type Connect } from './applications.js';
import { block, type MinorityFault, minorityFaults } from './faults.js';
import type { Episode, Findings } from './findings.js';
import type { Transport } from './simulated-fetch.js';
import { sleep } from './virtual-globals.js';
import { World } from './world.js';

export interface Report extends Pick<Findings, 'violations' | 'episodes'> {
  readonly seed: number;
  readonly transport: Transport;
  readonly counts: Applications['counts'] & World['requests'];
  readonly virtualMs: number;
}

const faults = Object.keys(minorityFaults) as MinorityFault[];
/** The other faults are planned changes, which an operator makes in a healthy cluster. */
const overlapping = faults.filter((one) => one !== 'rolling restart' && one !== 'removal');
const episodes = 3;
const maxRunMs = 600_000;

/** Runs one seed: an odd one with channels, an even one with `fetch` only. @returns its report, and all its events */
export async function run(seed: number, connect: Connect) {
  const transport = seed % 2 === 1 ? 'channel' : 'fetch';
  const world = new World(seed, transport);
  const { timeline, findings, journal } = world;
  const applications = new Applications(world, connect);
  const unexpected = (error: unknown) =>
    findings.add('an unexpected error', (error as Error).stack ?? String(error));
  process.on('unhandledRejection', unexpected);
  let isOver = false;
  void script(world, applications, seed)
    .catch(unexpected)
    .then(() => (isOver = true));
  timeline.expectPromises();
  await timeline.runUntil(maxRunMs, () => isOver);
  if (timeline.now === maxRunMs) findings.add('no progress', 'the run does not end');
  // The next run uses the same queues of `inTurn`, so their turns must end.
  while ((timeline.nextAt ?? Infinity) < timeline.now + 0.01) {
    await timeline.runUntil(timeline.now + 0.01, () => false);
  }
  process.off('unhandledRejection', unexpected);
  if (journal.violation !== null) findings.add('a node fails', journal.violation.detail);
  const report: Report = {
    seed,
    transport,
    violations: findings.violations,
    episodes: findings.episodes,
    counts: { ...applications.counts, ...world.requests },
    virtualMs: Math.round(timeline.now),
  };
  return { report, journal };
}

async function script(world: World, applications: Applications, seed: number): Promise<void> {
  const { machines, findings } = world;
  const random = world.random.fork();
  for (const machine of machines) machine.start();
  await world.untilReady();
  applications.start();
  // Some runs last long enough for channels and sessions to be replaced.
  await sleep(random.between([1000, random.chance(0.1) ? 70_000 : 4000]));

  for (let episode = 0; episode < episodes; episode++) {
    // Fourteen consecutive seeds have each fault at a leader and at a follower, over both transports.
    const turn = (seed >> 1) * episodes + episode;
    const fault = faults[turn % faults.length]!;
    const target = Math.floor(turn / faults.length) % 2 === 0 ? 'leader' : 'follower';
    await world.until('there is a leader', () => world.leader !== undefined);
    const machine = random.pick(
      machines.filter((one) => (one === world.leader) === (target === 'leader')),
    );
    const closeClient = await applications.startWithOneUrl(machine.url);
    const measured = findings.begin(fault, target);
    void countTerms(world, measured);
    await applications.beginWrites(random);
    void sleep(random.between([1, 4000])).then(() => applications.runCommand());
    world.journal.log('FAULT', () => `${fault} of the ${target} ${machine.id}`);
    await minorityFaults[fault](world, machine, random.between([6000, 12_000]));
    world.journal.log('FAULT', () => 'has healed');
    await world.untilReady();
    await applications.untilWatched();
    await sleep(random.between([1000, 4000]));
    await closeClient();
  }

  findings.episode = null;
  await storm(world, applications);
  await world.untilReady();
  await applications.finish();
}

/** Counts the terms until the first new leader, so that a later election excuses no delay. */
async function countTerms(world: World, episode: Episode): Promise<void> {
  const { term } = world;
  while (world.findings.episode === episode && episode.terms === 0) {
    episode.terms = Math.max(world.term - term, 0);
    await sleep(10);
  }
}

/** Overlapping faults, which may stop a majority. The lock's holder is cut off for longer than its lease lasts. */
async function storm(world: World, applications: Applications): Promise<void> {
  const { machines, journal } = world;
  const random = world.random.fork();
  const end = journal.now + 12_000;
  const disturb = machines.map(async (machine) => {
    while (journal.now < end) {
      await sleep(random.between([1, 5000]));
      await applications.beginWrites(random);
      const fault = random.pick(overlapping);
      journal.log('FAULT', () => `${fault} of ${machine.id}`);
      await minorityFaults[fault](world, machine, random.early([100, 6000]));
    }
  });
  const id = applications.holder ?? random.pick(applications.ids);
  journal.log('FAULT', () => `${id} is cut off`);
  await Promise.all([...disturb, block(world, id, random.between([5000, 20_000]))]);
}
