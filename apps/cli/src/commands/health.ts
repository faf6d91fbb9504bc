import { setTimeout as sleep } from 'node:timers/promises';
import type { Client } from '@quorate/client';
import { Healthy, healthWarnings, isImpaired, type NodeStatus } from '@quorate/contract';
import { show, type Context } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { contactedStatus, diagnosisOptions, warningTimeoutMs, whyUnhealthy } from './diagnosis.js';
import { lostVoters, newestStatus, quorumOf, statusesIn } from './quorum.js';

const pollMs = 100;
const leaderSearchMs = 1000;
const searchPauseMs = 20;
const unconfirmed =
  'Writes could not be confirmed, because only followers have responded. Specify a URL for each member in --url.\n';

export async function health(context: Context, { writes }: { writes?: true }): Promise<void> {
  const { client } = context;
  const deadline = performance.now() + client.timeoutMs;
  try {
    await client.request({ path: '/quorum' }, Healthy);
  } catch (cause) {
    throw new CommandError(exitCodes.failed, await whyUnhealthy(client, cause), { cause });
  }
  const checked = writes && (await untilWritable(context, deadline));
  const text = `healthy: the cluster has a leader and a quorum${writes ? ' that stores entries' : ''}`;
  await show(context, { healthy: true }, text);
  const statuses =
    checked ??
    statusesIn(await client.memberStatuses({ timeoutMs: warningTimeoutMs }).catch(() => []));
  for (const warning of warningsOf(statuses)) context.printError(`${warning}\n`);
}

/**
 * A member that cannot store entries still confirms reads. So a quorum must be able to store entries, and the entries that
 * wait now must commit.
 */
async function untilWritable(context: Context, deadline: number): Promise<NodeStatus[]> {
  const awaited = { leader: Infinity, follower: Infinity };
  let leadersProblem: string | null = null;
  for (;;) {
    const reports = await reportsWithLeader(context.client, deadline);
    const [newest, statuses] = [newestStatus(reports), statusesIn(reports)];
    const role = newest?.role === 'leader' ? 'leader' : 'follower';
    // A new leader may have replaced the entries.
    awaited[role] = Math.min(awaited[role], newest?.lastIndex ?? Infinity);
    const seen = whyUnwritable(newest, statuses, awaited[role]);
    // A follower does not know the entries that never reach it.
    if (role === 'leader') leadersProblem = seen;
    const problem = leadersProblem ?? seen;
    if (problem === null) {
      if (role === 'follower') context.printError(unconfirmed);
      return statuses;
    }
    if (performance.now() >= deadline) {
      throw new CommandError(exitCodes.failed, [problem, ...warningsOf(statuses)].join(' '));
    }
    await sleep(pollMs);
  }
}

/** Behind a proxy, each request may reach another member, so further requests can find the leader. */
async function reportsWithLeader(client: Client, deadline: number) {
  const reports = await client.memberStatuses(diagnosisOptions(client)).catch((cause: unknown) => {
    throw new CommandError(exitCodes.failed, messageOf(cause), { cause });
  });
  if (newestStatus(reports)?.role === 'leader') return reports;
  // The other half is left to see the pending entries commit.
  const end = performance.now() + Math.min(leaderSearchMs, (deadline - performance.now()) / 2);
  for (let now = performance.now(); now < end; now = performance.now()) {
    const status = await contactedStatus(client, Math.ceil(end - now));
    if (status?.role === 'leader') return [...reports, { status }];
    await sleep(searchPauseMs);
  }
  return reports;
}

function whyUnwritable(newest: NodeStatus | undefined, statuses: NodeStatus[], awaited: number) {
  // Behind a proxy, the only status may be that of a follower, which knows little about the others.
  if (!newest || statuses.every((own) => isImpaired(own.id, newest, own))) {
    return 'No member that has responded can store entries. Specify a URL for each member in --url.';
  }
  if (quorumOf(newest, statuses).failureTolerance === null) {
    const lost = lostVoters(newest).map(({ id }) => ` ${newest.id} cannot reach ${id}.`);
    return `Writes cannot commit: too few voters store entries.${lost.join('')}`;
  }
  return newest.commitIndex < awaited
    ? `Writes do not commit: no quorum has stored log entry ${awaited} in time. Check the disks, and the links of the leader.`
    : null;
}

function warningsOf(statuses: readonly NodeStatus[]): Set<string> {
  const faults = statuses.flatMap(({ id, storageFault }) =>
    storageFault === null
      ? []
      : `${id} has a storage fault (${storageFault}). Writes fail if a majority needs ${id}. See \`quorate status\`.`,
  );
  return new Set([...faults, ...statuses.flatMap(healthWarnings)]);
}
