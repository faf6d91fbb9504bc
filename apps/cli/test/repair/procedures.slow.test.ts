// Each procedure of docs/operations/repair.md that needs no store, for each way of running a node.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileLog, RaftNode, tcpTransport } from '@quorate/raft';
import { eventually, freePorts, temporaryFolder, until } from '@quorate/test-kit';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { commandsIn } from '../advice.js';
import { buildApplications, type Host, hosts } from './hosts.js';
import { Replica, type Site } from './replica.js';

/** Four replicas that have not started, and whose variables name no members. */
type Replicas = readonly [Replica, Replica, Replica, Replica];

/** Gives these replicas the list of all of them. */
function list(...members: Replica[]): void {
  const RAFT_INITIAL_MEMBERS = members.map(({ id, address }) => `${id}=${address}`).join();
  for (const { variables } of members) Object.assign(variables, { RAFT_INITIAL_MEMBERS });
}

/** Bootstraps a cluster with a list, in which `a` has the value `kept`. */
async function form(...members: [Replica, ...Replica[]]): Promise<void> {
  list(...members);
  for (const member of members) member.start();
  await members[0].write('a', 'kept');
  for (const member of members) await member.ready();
}

async function add(joining: Replica, member: Replica): Promise<void> {
  await joining.unready(/no cluster yet/);
  await member.shell(`quorate members add ${joining.id} ${joining.address}`);
  await joining.ready();
}

/** Changes the stored bytes of the value `kept`, in the file with this extension. */
function corrupt({ volume }: Replica, folder: string, extension: string): void {
  const name = readdirSync(join(volume, folder)).find((one) => one.endsWith(extension))!;
  const path = join(volume, folder, name);
  writeFileSync(path, readFileSync(path, 'latin1').replace('kept', 'KEPT'), 'latin1');
}

/** The commands in a start error. Node.js also prints source lines, which have backticks too. */
const repairCommands = (output: string) =>
  commandsIn(/^.* is corrupt at byte \d.*$/m.exec(output)![0]);

const procedures: Record<string, (replicas: Replicas, host: Host) => Promise<void>> = {
  async 'a slow cluster takes a longer election timeout'([n1]) {
    n1.start({ RAFT_BOOTSTRAP: 'on', RAFT_ELECTION_MS: '1500-3000' });
    await n1.ready();
    expect((await n1.status()).timing.electionMs).toEqual([1500, 3000]);
  },

  async 'an unavailable node gives its reason, and a lost, moved or rolled-back one rejoins'([
    n1,
    n2,
    n3,
    spare,
  ]) {
    await form(n1, n2, n3);
    await Promise.all([n2.kill(), n3.kill()]);
    await n1.unready('n1 knows no leader');
    await n3.shell(`cp -r ${n3.volume} image`);
    // Without n2, the write needs n3. So n1 sees that n3 has stored more than the image holds.
    n3.start();
    await n3.write('b', 'later');

    await n3.kill();
    await n3.empty();
    await n3.shell(`cp -r image/. ${n3.volume}`);
    await n3.start().printed('this volume was rolled back');
    n2.start();
    await n3.has('b', 'later');

    await n3.kill();
    await n3.empty();
    Object.assign(spare.variables, { RAFT_NODE_ID: 'n3' });
    const moved = { RAFT_INITIAL_MEMBERS: `n1=${n1.address},n2=${n2.address},n3=${spare.address}` };
    spare.start(moved);
    await spare.has('b', 'later');
  },

  async 'without a list, a lost volume and a failed machine are replaced with `members`'([
    n1,
    n2,
    n3,
    n4,
  ]) {
    n1.start({ RAFT_BOOTSTRAP: 'on' });
    for (const replica of [n2, n3, n4]) replica.start();
    await n1.write('a', 'kept');
    for (const replica of [n2, n3]) await add(replica, n1);

    await n3.kill();
    await n3.empty();
    n3.start();
    await add(n3, n1);
    await n3.has('a', 'kept');

    await n2.kill();
    await add(n4, n1);
    await n1.shell('quorate members remove n2');
    await n4.has('a', 'kept');
    const { members, memberAdvice } = await n1.status();
    expect([members.map(({ id }) => id).toSorted(), memberAdvice]).toEqual([
      ['n1', 'n3', 'n4'],
      [],
    ]);
  },

  async 'a volume that was moved is moved back, and a deleted one is saved and restored'([n1]) {
    await form(n1);
    await n1.shell(`mv ${n1.volume} moved`);
    await n1.unready('move it back and restart');
    await n1.shell(`mv moved ${n1.volume}`);
    await n1.kill();
    n1.start();
    await n1.has('a', 'kept');

    await n1.empty();
    await n1.program.printed('--stale');
    await n1.shell(commandsIn(n1.program.output).find((one) => one.includes('--stale'))!);
    await n1.kill();
    await n1.empty();
    await n1.shell('quorate verify *.snapshot && quorate restore *.snapshot');
    n1.start();
    await n1.has('a', 'kept');
  },

  async 'a lost quorum is recovered, and an old node that returns stops serving'([n1, n2]) {
    await form(n1, n2);
    await Promise.all([n1.kill(), n2.kill()]);
    expect(await n1.shell('quorate recover --help')).toContain('run `quorate health --url URL`');
    expect(await n1.shell('quorate recover')).toContain('Its log ends at index');
    await n1.shell("quorate recover --reason 'n2 is lost'");
    n1.start();
    await n1.has('a', 'kept');
    await n1.write('b', 'later');

    n2.start();
    await n2.unready('a recovery or a restore has replaced its cluster');
    await n2.kill();
    await n2.empty();
    n2.start();
    await add(n2, n1);
    await n2.has('b', 'later');
  },

  async 'after a split brain, a node forgets the cluster that is gone'([n1, n2, n3]) {
    await form(n1, n2, n3);
    await Promise.all([n1, n2, n3].map((replica) => replica.kill()));
    await n1.empty();
    n1.variables.RAFT_INITIAL_MEMBERS = '';
    n1.start({ RAFT_BOOTSTRAP: 'on' });
    await n1.write('a', 'second');
    for (const replica of [n2, n3]) replica.start();
    const reason = await n1.unready('forget-cluster');
    await until('the claim is stored', () => existsSync(join(n1.volume, 'notes.json')));

    await Promise.all([n1, n2, n3].map((replica) => replica.kill()));
    await n1.shell(commandsIn(reason).find((one) => one.includes('forget-cluster'))!);
    n1.start();
    await n1.has('a', 'second');
  },

  async 'a node whose disk rejects writes resumes without a restart'([n1], host) {
    await form(n1);
    const limitFiles = (bytes: string) =>
      n1.shell(`prlimit --pid ${n1.program.pid} --fsize=${bytes}:`);
    await limitFiles('1');
    const failing = host.write(n1, 'b', 'first');
    await n1.unready('accepts no writes');
    await limitFiles('unlimited');
    await failing;
    await n1.write('b', 'later');
    await n1.has('a', 'kept');
  },

  async 'a corrupt snapshot is moved aside, and a corrupt log is replaced by the snapshot'([n1]) {
    await form(n1);
    await n1.snapshot();
    await n1.write('b', 'later');
    await n1.kill();
    corrupt(n1, 'snapshots', '.snapshot');
    const [moveSnapshot] = repairCommands(await n1.failedStart());
    await n1.shell(moveSnapshot!);
    n1.start();
    await n1.has('b', 'later');

    await n1.snapshot();
    await n1.kill();
    corrupt(n1, 'log', '.log');
    const [move, restore] = repairCommands(await n1.failedStart());
    await n1.shell(move!);
    n1.start();
    await n1.unready('No empty cluster is bootstrapped');
    await n1.kill();
    await n1.shell(restore!);
    n1.start();
    await n1.has('a', 'kept');
  },

  async 'a crash loop ends with the setting in the log, of which `status` warns'(
    [n1],
    { features },
  ) {
    await form(n1);
    await n1.kill();
    // Another program commits a command that this one cannot apply.
    const other = await RaftNode.open({
      id: n1.id,
      stateMachine: { apply: () => null, raftExtensions: { features } },
      log: fileLog({ dir: n1.volume }),
      transport: tcpTransport({ listen: { host: '127.0.0.1', port: n1.port } }),
    });
    await eventually(() => other.barrier());
    await other
      .propose(Buffer.from('unreadable'), { timeoutMs: 100_000 })
      .finally(() => other.close());

    const [, RAFT_SKIP_COMMANDS] = /RAFT_SKIP_COMMANDS=(\d+\/\d+)/.exec(await n1.failedStart())!;
    n1.start({ RAFT_SKIP_COMMANDS });
    await n1.has('a', 'kept');
    expect(await n1.shell('quorate status')).toContain(`RAFT_SKIP_COMMANDS=${RAFT_SKIP_COMMANDS}`);
    await n1.snapshot();
    await n1.kill();
    n1.start();
    await n1.has('a', 'kept');
  },
};

const folder = temporaryFolder(afterAll);
let project: string;
beforeAll(() => void (project = buildApplications(folder)));

describe.each(Object.entries(procedures))('%s', (_, procedure) => {
  it.concurrent.for(hosts)('with $name', { timeout: 300_000 }, async (host, { onTestFinished }) => {
    const site: Site = { host, project, cwd: temporaryFolder(onTestFinished), programs: [] };
    onTestFinished(async () => {
      await Promise.all(site.programs.map((program) => program.end('SIGKILL')));
    });
    const port = await freePorts(12);
    const replica = (n: number) => new Replica(site, `n${n + 1}`, port + 3 * n);
    await procedure([replica(0), replica(1), replica(2), replica(3)], host);
  });
});
