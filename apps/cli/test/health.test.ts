import { QuorateError } from '@quorate/client';
import type { NodeStatus } from '@quorate/contract';
import { faultTable, linkFaults } from '@quorate/test-kit/fault-table';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { status } from '../src/commands/cluster.js';
import { health } from '../src/commands/health.js';
import { quorumOf } from '../src/commands/quorum.js';
import type { Context } from '../src/context.js';

const statusesWith = (name: string) => faultTable.find((one) => one.name === name)!.statuses;

/** Runs `health --writes` on a cluster that confirms reads, and reports these statuses in turn. Returns its standard error. */
async function checkWrites(timeoutMs: number, ...rounds: (readonly NodeStatus[])[]) {
  const next = () => (rounds.length > 1 ? rounds.shift() : rounds[0])!;
  const client = {
    timeoutMs,
    request: () => Promise.resolve(null),
    status: () => Promise.resolve(next()[0]),
    memberStatuses: () => Promise.resolve(next().map((status) => ({ status }))),
  };
  let errors = '';
  const printError = (text: string) => (errors += text);
  const context = { client, print: () => Promise.resolve(), printError };
  await health(context as unknown as Context, { writes: true });
  return errors;
}

it.each([...faultTable, ...linkFaults])(
  '`status` reports a tolerance of $tolerance with $name',
  (fault) => {
    const { failureTolerance } = quorumOf(fault.statuses[0], fault.statuses);
    expect(failureTolerance).toBe(fault.tolerance < 0 ? null : fault.tolerance);
  },
);

it.each([1, 2])(
  '`status` reports no tolerance if only follower %i cannot dial the other follower',
  (dialer) => {
    const statuses = statusesWith('no fault').with(dialer, linkFaults[0]!.statuses[dialer]!);
    expect(quorumOf(statuses[0]!, statuses).failureTolerance).toBe(0);
  },
);

it.each([
  ['unreachable', 'a dead follower', null, /^No response.*Check the connection/],
  ['timeout', 'a dead follower', null, /^No response.*Check the connection/],
  ['timeout', 'two dead followers', null, /^No quorum/],
  ['unreachable', 'no fault', 'No leader.', /^No quorum/],
])(
  'after the error %s, `health` blames the quorum only if the next status shows its loss: %s, %s',
  async (code, fault, unreadiness, message) => {
    const dead = new QuorateError(code, 'No response.');
    const client = {
      timeoutMs: 1000,
      request: () => Promise.reject(dead),
      status: () => Promise.resolve({ ...statusesWith(fault)[0], unreadiness }),
    };
    await expect(health({ client } as unknown as Context, {})).rejects.toMatchObject({
      exitCode: 1,
      message: expect.stringMatching(message) as string,
    });
  },
);

it.each(faultTable)('`health --writes` fails only if no write commits: $name', async (fault) => {
  const check = checkWrites(0, fault.statuses);
  if (fault.tolerance < 0) await expect(check).rejects.toThrow('Writes cannot commit');
  else await check;
});

it.each([
  ['two full followers', null],
  ['a follower that catches up', 0],
  ['a follower that cannot connect to the leader', 0],
])('`status` sees %s even if the leader reports no impaired follower', (name, tolerance) => {
  const [leader, ...followers] = statusesWith(name);
  const silent = { ...leader, stalled: undefined, lagging: undefined, cutOff: undefined };
  expect(quorumOf(silent, [silent, ...followers]).failureTolerance).toBe(tolerance);
});

it('`health --writes` waits for the pending entries, and fails if they do not commit', async () => {
  const [leader, ...followers] = statusesWith('no fault');
  const at = (commitIndex: number, lastIndex: number) => [
    { ...leader, commitIndex, lastIndex },
    ...followers,
  ];
  await checkWrites(60_000, at(10, 11), at(11, 12));
  await expect(checkWrites(0, at(10, 11))).rejects.toThrow('no quorum has stored log entry 11');
});

it('`health --writes` fails if the only node within reach has a full disk', async () => {
  const [, follower] = statusesWith('two full followers');
  await expect(checkWrites(0, [follower!])).rejects.toThrow('n2 has a storage fault');
});

describe('`health --writes` behind a proxy, where one member responds at a time,', () => {
  const [leader, follower] = statusesWith('no fault');
  const behind = [{ ...follower!, commitIndex: 10, lastIndex: 10 }];
  const stuck = [{ ...leader, commitIndex: 10, lastIndex: 11 }];
  const recovered = [{ ...leader, commitIndex: 11, lastIndex: 11 }];

  it("looks for the leader's status, whose problem no follower clears", async () => {
    await expect(checkWrites(900, behind, behind, stuck, behind)).rejects.toThrow('log entry 11');
  });

  it('succeeds once the leader has committed its pending entries', async () => {
    expect(await checkWrites(60_000, stuck, behind, behind, recovered)).toBe('');
  });

  it('leaves time to see the entries of a busy follower commit', async () => {
    let now = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 50));
    onTestFinished(() => clock.mockRestore());
    const busy = Array.from({ length: 99 }, (_, n) => [
      { ...follower!, commitIndex: n, lastIndex: n + 1 },
    ]);
    expect(await checkWrites(1000, ...busy)).toContain('Writes could not be confirmed');
  });

  it('succeeds with a warning if only followers respond', async () => {
    expect(await checkWrites(100, behind)).toContain('Writes could not be confirmed');
  });
});

it.each([
  [linkFaults[0]!.statuses, ['n2 to n3', 'n3 to n2']],
  [statusesWith('a dead follower'), ['n1 to n3']],
])(
  '`status` names a broken link between followers, and a dead voter only once (%#)',
  async (statuses, links) => {
    const reports = statuses.map((one, at) => ({ member: one.members[at], status: one }));
    const client = {
      status: () => Promise.resolve(statuses[0]),
      memberStatuses: () => Promise.resolve(reports),
      limits: () => Promise.resolve([]),
    };
    let errors = '';
    const printError = (text: string) => (errors += text);
    const silent = { print: () => Promise.resolve(), statusesAtUrls: () => Promise.resolve([]) };
    await status({ ...silent, client, printError } as unknown as Context);
    expect(errors.match(/(?<=Connection from )\w+ to \w+/g)).toEqual(links);
  },
);
