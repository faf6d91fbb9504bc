import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '@quorate/test-kit';
import type { InstanceCalls } from '../children/instances.js';
import type { HttpCluster } from '../clusters/http-cluster.js';
import { CallingMember } from '../clusters/in-process.js';
import { connectionsAt, cpuMsOf } from '../clusters/process-usage.js';
import { quorateAndEtcd } from '../clusters/side-by-side.js';
import { type Row, type Run, whole } from '../part.js';

const maxTimesEtcd = 3;
/** One process for all clients would be the bottleneck. */
const processes = 4;
/** Longer than a lease's TTL, so that each endangered lease has ended. A new client also opens its channel in this time. */
const settleMs = 12_000;
const measureMs = 30_000;
/** The instances start evenly over at least this time, so that their renewals do not coincide. */
const startMs = 10_000;

interface FleetFigures {
  readonly system: string;
  readonly cpuPercent: number;
  readonly connections: number;
  readonly lostWhileQuiet: number;
  readonly lostInKill: number;
  readonly lostInRestart: number;
}

type Host = CallingMember<InstanceCalls>;

const sum = (numbers: readonly number[]) => numbers.reduce((all, one) => all + one, 0);

/** Measures many separate clients that each have a lease and a watch, as in service discovery. It runs one round. */
export async function fleet({ dir, quick, progress }: Run): Promise<Row[]> {
  if (process.platform !== 'linux') return [];
  const rows: Row[] = [];
  for (const size of quick ? [100] : [100, 1000]) {
    const measured = [];
    for (const system of quorateAndEtcd) {
      await using cluster = await system.start(dir);
      progress(`${size} instances: ${cluster.name}`);
      const env = { SYSTEM: cluster.name, URLS: cluster.urls.join() };
      const start = () => CallingMember.start<InstanceCalls>('instances.js', 'instances', env);
      const hosts = await Promise.all(Array.from({ length: processes }, start));
      try {
        measured.push(await measure(cluster, hosts, size));
      } finally {
        await Promise.all(hosts.map(({ program }) => program.end('SIGKILL')));
      }
    }
    rows.push(...fleetRows(size, measured));
  }
  return rows;
}

async function measure(
  cluster: HttpCluster,
  hosts: readonly Host[],
  size: number,
): Promise<FleetFigures> {
  await cluster.writeOnce();
  await Promise.all(
    hosts.map(async (host, first) => {
      for (let number = first; number < size; number += processes) {
        await Promise.all([host.call('add', number), sleep((startMs * processes) / size)]);
      }
    }),
  );
  await sleep(settleMs);
  const cpuMs = sum(cluster.pids.map(cpuMsOf));
  await sleep(measureMs);
  const cpuPercent = (100 * (sum(cluster.pids.map(cpuMsOf)) - cpuMs)) / measureMs;
  const connections = Math.max(...cluster.urls.map(connectionsAt));
  const lostWhileQuiet = await lostLeases(hosts, size);

  await cluster.failLeader('SIGKILL');
  await sleep(settleMs);
  const lostInKill = (await lostLeases(hosts, size)) - lostWhileQuiet;

  const killed = cluster.members.filter(({ program }) => !program.isRunning);
  const leader = await cluster.leaderUrl();
  // As in the manual, the leader is last.
  const followers = cluster.members.filter(({ url }) => url !== leader);
  const inOrder = new Set([...killed, ...followers, ...cluster.members]);
  for (const member of inOrder) await cluster.restart(member);
  await sleep(settleMs);
  const lostInRestart = (await lostLeases(hosts, size)) - lostInKill - lostWhileQuiet;
  return {
    system: cluster.name,
    cpuPercent,
    connections,
    lostWhileQuiet,
    lostInKill,
    lostInRestart,
  };
}

/** The leases that were lost so far, once all instances are registered again. */
async function lostLeases(hosts: readonly Host[], size: number): Promise<number> {
  const counts = await until(`${size} registered instances`, async () => {
    const all = await Promise.all(hosts.map((host) => host.call('counts')));
    return sum(all.map(({ registered }) => registered)) === size && all;
  });
  return sum(counts.map(({ lost }) => lost));
}

export function fleetRows(size: number, measured: readonly FleetFigures[]): Row[] {
  const etcd = measured.find(({ system }) => system === 'etcd');
  return measured.flatMap(({ system, cpuPercent, connections, ...lost }) => {
    const row = (what: string, value: string, target?: Row['target']): Row => ({
      name: `${size} instances, ${what}: ${system}`,
      value,
      ...(system === 'quorate' && target && { target }),
    });
    const lostRow = (when: string, count: number) =>
      row(`leases lost ${when}`, String(count), { text: 'none', passed: count === 0 });
    const cpuTarget = etcd && {
      text: `at most ${maxTimesEtcd} times etcd`,
      passed: cpuPercent <= maxTimesEtcd * etcd.cpuPercent,
    };
    return [
      row('CPU of all nodes', `${cpuPercent.toFixed(1)} % of a core`, cpuTarget),
      row('connections of the busiest node', whole(connections)),
      lostRow('without a fault', lost.lostWhileQuiet),
      lostRow('in a leader kill', lost.lostInKill),
      lostRow('in a rolling restart', lost.lostInRestart),
    ];
  });
}
