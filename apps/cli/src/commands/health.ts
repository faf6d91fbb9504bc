import { setTimeout as sleep } from 'node:timers/promises';
import { type Client, type MemberStatus, QuorateError } from '@quorate/client';
import { healthWarnings, isImpaired, StateList, type NodeStatus } from '@quorate/contract';
import { show, type Context } from '../context.js';
import { CommandError, exitCodes, messageOf } from '../errors.js';
import { diagnosisOptions, warningTimeoutMs, whyUnhealthy } from './diagnosis.js';
import { lostVoters, newestStatus, quorumOf, statusesIn } from './quorum.js';

const pollMs = 100;

/** A linearizable read of any key succeeds only when a quorum confirms its leader. */
export async function health(context: Context, { writes }: { writes?: true }): Promise<void> {
  const { client } = context;
  const deadline = performance.now() + client.timeoutMs;
  try {
    await client.getEntry('health', { consistency: 'linearizable' }).catch((error: unknown) => {
      if (!(error instanceof QuorateError) || error.code !== 'outside-limits') throw error;
      // Every limited token may read this list.
      return client.request({ path: '/states' }, StateList);
    });
  } catch (cause) {
    const message = `No quorum has responded. ${await whyUnhealthy(client, cause)}`;
    throw new CommandError(exitCodes.failed, message, { cause });
  }
  const checked = writes && (await untilWritable(client, deadline));
  const text = `healthy: the cluster has a leader and a quorum${writes ? ' that stores entries' : ''}`;
  await show(context, { healthy: true }, text);
  const reports =
    checked ?? (await client.memberStatuses({ timeoutMs: warningTimeoutMs }).catch(() => []));
  for (const warning of warningsOf(statusesIn(reports))) context.printError(`${warning}\n`);
}

/**
 * A member that cannot store entries still confirms reads. So a quorum must be able to store entries, and the entries that
 * wait now must commit. The second check also covers leaders of earlier releases, which report no stalled followers.
 */
async function untilWritable(client: Client, deadline: number): Promise<MemberStatus[]> {
  let awaited = Infinity;
  for (;;) {
    const reports = await client
      .memberStatuses(diagnosisOptions(client))
      .catch((cause: unknown) => {
        throw new CommandError(exitCodes.failed, messageOf(cause), { cause });
      });
    const newest = newestStatus(reports);
    // A new leader may have replaced the entries.
    awaited = Math.min(awaited, newest?.lastIndex ?? Infinity);
    const statuses = statusesIn(reports);
    const problem = whyUnwritable(newest, statuses, awaited);
    if (problem === null) return reports;
    if (performance.now() >= deadline) {
      throw new CommandError(exitCodes.failed, [problem, ...warningsOf(statuses)].join(' '));
    }
    await sleep(pollMs);
  }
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
