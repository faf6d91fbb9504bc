import { constants } from 'node:os';
import { connectNode } from '@quorate/client';
import { Program, root, samplesOf, until, userEnvironment } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { isDeep } from '@quorate/test-kit/properties';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { containing } from './fixtures.js';
import { quorateAt, script } from './quorate.js';

let node: HostedNode;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

const quorate = (line: string, input?: string | Uint8Array) =>
  quorateAt(node.url, line.split(' '), input);

/** Starts `quorate lock` with a shell script. Its `exit` waits for all processes that have its output. */
function locking(args: string, commands: string): Program {
  const words = ['--url', node.url, 'lock', ...args.split(' '), '--', 'sh', '-c', commands];
  const program = Program.node([script, ...words]);
  onTestFinished(() => program.signal('SIGKILL'));
  return program;
}

const firstOutput = (program: Program) => program.until('it prints', () => program.stdout.trim());

it('`usage` prints the largest folders and keys, and the parts of the quota', async () => {
  await quorate('set size/a:1', 'x'.repeat(2000));
  await quorate('set size/b/1 small');
  expect((await quorate('usage size/ --top 1')).output.split('\n')).toEqual([
    'size/: 2.1 KiB in 2 keys',
    '',
    'SIZE      KEYS  FOLDER',
    '2 KiB     1     size/a:',
    '61 bytes  1     (other keys)',
    '',
    'SIZE   KEY',
    '2 KiB  size/a:1',
    '',
  ]);
  expect((await quorate('usage')).output).toMatch(/kept results\n.* in all, of a quota of /);
  expect(JSON.parse((await quorate('usage size/ --json')).output)).toMatchObject({ keys: 2 });
  expect(await quorate('usage --top 101')).toMatchObject({ code: 2 });
});

it('`export` and `import` keep the time left, also of a key on a lease', async () => {
  const lease = (await quorate('leases grant 1h')).output.trim();
  await quorate('set timed/a 1 --ttl 7d');
  await quorate(`set timed/b 1 --lease ${lease}`);
  expect((await quorate(`leases show ${lease}`)).output).toMatch(/3600s.*\nkey\ttimed\/b\n$/);
  expect((await quorate('leases')).output).toContain(`\n${lease} `);
  for (const { output } of [await quorate('export timed/'), await quorate('list timed/ --json')]) {
    await quorate('remove --prefix timed/');
    expect(await quorate('import', output)).toMatchObject({ code: 0, errors: '' });
    const hours = [];
    for await (const { ttlMs } of connectNode(node.url).list('timed/')) {
      hours.push(Math.round(ttlMs! / 3_600_000));
    }
    expect(hours).toEqual([168, 1]);
  }
});

it('`txn` runs the example of its help, also from UTF-16', async () => {
  const [example] = /\{"if".*\}/s.exec((await quorate('txn --help')).output)!;
  expect(await quorate('txn', example)).toMatchObject({
    code: 0,
    output: containing('"then"\nwritten\n1\n'),
  });
  expect(await quorate('txn', Buffer.from(`\ufeff${example}`, 'utf16le'))).toMatchObject({
    code: 4,
    output: containing('"else"\nowner\t"ann"\n'),
  });
  expect((await quorate('increment owners --by -3')).output).toBe('-2\n');
});

it.each([
  [2, 'txn', 'not JSON', '{'],
  [2, 'txn', 'than', '{"than":[]}'],
  [2, 'set a 1 --ttl soon', 'such as 30s', ''],
  [2, 'lock a --ttl 10ms -- true', 'TTL of a lease', ''],
  [2, 'lock a true up --wait 5', 'Put -- before the command', ''],
  [2, 'lock a true --json', 'Put -- before the command', ''],
  [2, '--timeout 5s lock a true --help', 'Put -- before the command', ''],
  [2, 'lock a true -x -- b', 'Put -- before the command', ''],
  [2, 'lock a true -- -x', 'Put -- before the command', ''],
  [2, 'remove a --fence a:1 --fence b:2', 'only one --fence', ''],
  [3, 'leases renew 999999', 'lease', ''],
  [4, 'remove a --fence a:1', 'lock', ''],
  [127, 'lock a -- no-such-program', 'cannot be started', ''],
])('the exit code is %i for `%s`, with the cause "%s"', async (code, line, cause, input) => {
  expect(await quorate(line, input)).toMatchObject({ code, errors: containing(cause) });
});

it('`lock` leaves all options after `--` to the command, and passes its exit code on', async () => {
  const args = ['lock', 'a', '--', 'sh', '-c', 'exit $((40 + $#))', 'sh', '--json', '--help', '--'];
  expect(await quorateAt(node.url, args)).toMatchObject({ code: 43, errors: '' });
});

it.each([
  'lock a test -5 = -5',
  'lock --wait 5s a --value -v --ttl=5s true up',
  'lock -- a true -x',
])('`%s` leaves no doubt about its options, and runs', async (line) => {
  expect(await quorate(line)).toMatchObject({ code: 0, errors: '' });
});

const worker = `sh -c 'trap "echo stopping; read line <&3; exit" TERM; echo started; while :; do sleep 0.05; done'`;

it.each([
  ['its script', `exec 3<&0; ${worker}; true`],
  ...(isDeep && process.platform === 'linux'
    ? [['a script that gives it a group of its own', `exec 3<&0; timeout 600 ${worker}; true`]]
    : []),
])(
  'after SIGTERM, `lock` is held until a worker that outlives %s has ended',
  async (_how, commands) => {
    const holder = locking('outlived', commands);
    await firstOutput(holder);
    holder.signal('SIGTERM');
    await holder.until('it reports the wait', () => holder.stderr.includes('other processes'));
    expect(await quorate('lock outlived --wait 0 -- true')).toMatchObject({ code: 4 });
    holder.child.stdin!.end();
    expect(await holder.exit).toMatchObject({ code: 143 });
    expect(await connectNode(node.url).holder('outlived')).toBeNull();
  },
);

it('`lock` is held while a background process of its command runs, and passes signals on to it', async () => {
  const holder = locking('background', 'sleep 120 & exit 7');
  await holder.until('it reports the wait', () => holder.stderr.includes('other processes'));
  expect(await connectNode(node.url).holder('background')).not.toBeNull();
  holder.signal('SIGTERM');
  expect(await holder.exit).toMatchObject({ code: 7 });
});

it('`lock` is held while each short process of its command starts the next one and ends', async () => {
  const last = `"${process.execPath}" "${script}" --url ${node.url} lock relay --wait 0 -- true`;
  const step = `step() { if [ $1 -gt 0 ]; then step $(($1 - 1)) & else ${last}; echo "last step: $?" >&2; fi; }`;
  const holder = locking('relay', `${step}; step 150`);
  await holder.exit;
  expect(holder.stderr).toContain('last step: 4');
});

it('`lock` does not exit with 0 if the lock was taken just before the command ended', async () => {
  const unlock = [process.execPath, script, '--url', node.url, 'unlock', 'late'];
  expect(
    await quorateAt(node.url, [
      'lock',
      'late',
      '--ttl',
      '1h',
      '--',
      'sh',
      '-c',
      '"$@" >/dev/null',
      'sh',
      ...unlock,
    ]),
  ).toMatchObject({
    code: 5,
    errors: containing("'late' was lost"),
  });
});

it('`lock` frees its place or its lock at a signal', async () => {
  const holder = locking('signals --value ann', 'echo started; read line');
  await firstOutput(holder);
  expect(await quorate('lock signals --wait 0 -- true')).toMatchObject({ code: 4 });
  const waiter = locking('signals', 'true');
  await until('it waits', async () => / 1 +ann\n/.exec((await quorate('locks sig')).output));
  waiter.signal('SIGINT');
  expect(await waiter.exit).toMatchObject({ code: 130 });
  holder.signal('SIGTERM');
  expect(await holder.exit).toMatchObject({ code: 143 });
  expect(holder.stderr).toBe('');
  expect(await connectNode(node.url).holder('signals')).toBeNull();
});

/** Reports the signals that it gets, and has a worker that any of them would end. */
const service = `sleep 600 & trap 'echo USR1' USR1; trap 'echo USR2' USR2
trap 'echo TERM; wait $!; echo "worker: $?"; exit 0' TERM
echo started; while :; do sleep 0.05; done`;

const hasWaiter = (name: string) =>
  until('it waits', async () => (await connectNode(node.url).holder(name))?.waiters === 1);

it('`lock` passes SIGUSR1 and SIGUSR2 to its command alone, and keeps the lock', async () => {
  const holder = locking('reload', service);
  await firstOutput(holder);
  for (const name of ['USR1', 'USR2'] as const) {
    holder.signal(`SIG${name}`);
    await holder.printed(name);
  }
  expect(await connectNode(node.url).holder('reload')).not.toBeNull();
  expect(await holder.end('SIGTERM')).toMatchObject({ code: 0 });
  expect(holder.stdout).toBe('started\nUSR1\nUSR2\nTERM\nworker: 143\n');
  expect(holder.stderr).not.toContain('Debugger');
});

it('a waiting `lock` ignores SIGUSR1, and SIGUSR2 ends it', async () => {
  await connectNode(node.url).lock('standby', async () => {
    const waiter = locking('standby', 'true');
    await hasWaiter('standby');
    waiter.signal('SIGUSR1');
    expect(await waiter.end('SIGUSR2')).toMatchObject({ code: 128 + constants.signals.SIGUSR2 });
    expect(waiter.stderr).toBe('quorate: The command was not started.\n');
  });
});

it('if `lock` is killed, the process group of its command gets SIGTERM', async () => {
  const holder = locking('killed --ttl 10m', service);
  await firstOutput(holder);
  // A forwarded signal shows that `lock` has finished starting the command.
  holder.signal('SIGUSR1');
  await holder.printed('USR1');
  await holder.end('SIGKILL');
  expect(holder.stdout).toBe('started\nUSR1\nTERM\nworker: 143\n');
});

describe.runIf(process.platform === 'linux')('a bash script in a terminal', () => {
  /** The script has a step under the lock, and then prints that step's exit code. */
  function inTerminal(name: string, commands: string): Program {
    const step = `"${process.execPath}" "${script}" --url ${node.url} lock ${name} -- sh -c "$COMMANDS"`;
    const env = { ...userEnvironment, SHELL: '/bin/bash', COMMANDS: commands };
    const program = new Program('script', ['-qec', `${step}; echo "next $?"`, '/dev/null'], {
      env,
    });
    onTestFinished(() => program.signal('SIGKILL'));
    return program;
  }

  it('ends at Ctrl-C while its step runs, after the release of the lock', async () => {
    const terminal = inTerminal('running', 'echo started; read line');
    await terminal.printed('started');
    terminal.child.stdin!.write('\x03');
    expect(await terminal.exit).toMatchObject({ code: 130 });
    expect(await connectNode(node.url).holder('running')).toBeNull();
  });

  it('ends at Ctrl-C while its step waits for the lock', async () => {
    await connectNode(node.url).lock('waiting', async () => {
      const terminal = inTerminal('waiting', 'true');
      await hasWaiter('waiting');
      terminal.child.stdin!.write('\x03');
      expect(await terminal.exit).toMatchObject({ code: 130 });
    });
  });

  it('continues with the exit code of a step that has handled Ctrl-C', async () => {
    const terminal = inTerminal(
      'handled',
      'trap "exit 9" INT; echo started; while :; do sleep 0.05; done',
    );
    await terminal.printed('started');
    terminal.child.stdin!.write('\x03');
    await terminal.printed('next 9');
  });

  it('continues after a step that exits with 130 without Ctrl-C', async () => {
    const terminal = inTerminal('unsignalled', 'exit 130');
    await terminal.printed('next 130');
  });
});

it('after `unlock`, `lock` ends even the child processes that ignore SIGTERM', async () => {
  const holder = locking(
    'taken --ttl 4s',
    '(trap "" TERM; echo $QUORATE_FENCING_TOKEN; sleep 600); true',
  );
  expect((await quorate(`unlock taken --if-token ${await firstOutput(holder)}`)).output).toBe(
    'unlocked\n',
  );
  expect(await holder.exit).toMatchObject({ code: 5 });
  expect(holder.stderr).toContain("'taken' was lost");
});

it('a holder that is paused beyond its TTL can no longer write', async () => {
  const holder = locking('paused --ttl 2s', 'echo $QUORATE_FENCE; read line');
  const fence = await firstOutput(holder);
  holder.signal('SIGSTOP');
  const write = await connectNode(node.url).lock('paused', () =>
    quorate(`set a 1 --fence ${fence}`),
  );
  expect(write).toMatchObject({ code: 4 });
  holder.signal('SIGCONT');
  expect(await holder.exit).toMatchObject({ code: 5 });
});

it.runIf(isDeep)('the commands in docs/applications/coordination.md succeed', async () => {
  const commands = samplesOf('docs/applications/coordination.md', 'shell').join('');
  const env = { ...userEnvironment, QUORATE_URL: node.url, npm_config_loglevel: 'error' };
  await using shell = new Program('sh', ['-ec', commands], {
    cwd: root,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  expect([(await shell.exit).code, shell.stderr]).toEqual([0, '']);
});
