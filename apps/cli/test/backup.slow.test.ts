import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Program, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { containing, refuse, serving } from './fixtures.js';
import { quorateAt, script } from './quorate.js';

/** Written by the first release. */
const released = fileURLToPath(new URL('exports/released.snapshot', import.meta.url));
const backup = readFileSync(released);
const half = backup.subarray(0, backup.length / 2);

/** A node that announces a backup of this length. */
function sending(
  send: (response: ServerResponse) => void,
  length = backup.length,
): Promise<string> {
  return serving(({ url }, response) => {
    const headers = { 'quorate-index': 1, 'quorate-term': 1, 'content-length': length };
    if (url!.startsWith('/backup')) send(response.writeHead(200, headers));
    else refuse(response, 404, 'not-found');
  });
}

it('`verify` prints the index and the number of keys of a backup, without a cluster', async () => {
  const outcome = await quorateAt('localhost:1', ['verify', released]);
  expect(outcome).toMatchObject({ code: 0, output: containing('3 keys, up to entry 5\n') });
});

it.each([
  ['named-states', "1 key, the state 'bookings', the state 'stock', up to"],
  ['replicate', '0 keys, a state without a name, up to'],
])('`verify` names the states in a backup of %s', async (name, text) => {
  const file = fileURLToPath(new URL(`exports/${name}.snapshot`, import.meta.url));
  const outcome = await quorateAt('localhost:1', ['verify', file]);
  expect(outcome).toMatchObject({ code: 0, output: containing(text) });
});

it('`verify` refuses a part of a backup, and names the file', async () => {
  const file = join(temporaryFolder(onTestFinished), 'half');
  writeFileSync(file, half);
  expect(await quorateAt('localhost:1', ['verify', file])).toMatchObject({
    code: 1,
    errors: containing(file),
  });
});

it('`snapshot` may take longer than --timeout, and names its private file only at the end', async () => {
  const folder = temporaryFolder(onTestFinished);
  const names: string[] = [];
  const node = await sending((response) => {
    let sent = 0;
    const step = Math.ceil(backup.length / 25);
    const timer = setInterval(() => {
      names.push(...readdirSync(folder));
      response.write(backup.subarray(sent, (sent += step)));
      if (sent >= backup.length) clearInterval(timer);
    }, 50);
  });
  const file = join(folder, 'backup');
  const { errors, progress } = await quorateAt(node, ['snapshot', file, '--timeout=1s']);
  expect(errors).toBe('');
  expect(progress).toContain('received 0.0 MB of 0.0 MB');
  expect(names).not.toContain('backup');
  expect(readFileSync(file)).toEqual(backup);
  expect(statSync(file).mode & 0o777).toBe(0o600);
});

it.each<[string, string, () => Promise<string>]>([
  [
    'loses its connection',
    'ended early',
    () => sending((to) => to.write(half, () => to.socket?.end())),
  ],
  ['falls silent', 'silent', () => sending((to) => to.write(half))],
  [
    'is cut, with a length that fits',
    'incomplete',
    () => sending((to) => to.end(half), half.length),
  ],
  ['has a changed byte', 'checksum', () => sending((to) => to.end(backup.with(-25, 0xee)))],
])('`snapshot` leaves no file if the download %s', async (_, reason, node) => {
  const folder = temporaryFolder(onTestFinished);
  const outcome = await quorateAt(await node(), [
    'snapshot',
    join(folder, 'backup'),
    '--timeout=1s',
  ]);
  expect(outcome).toMatchObject({ code: 1, output: '', errors: containing(reason) });
  expect(readdirSync(folder)).toEqual([]);
});

it('`snapshot -` prints only the backup, which `verify -` reads', async () => {
  const node = await sending((response) => response.end(backup));
  expect(await quorateAt(node, ['snapshot', '-', '--json'])).toMatchObject({
    code: 0,
    output: backup.toString('latin1'),
    errors: containing('"keys":3'),
  });
  expect(await quorateAt(node, ['verify', '-'], backup)).toMatchObject({ code: 0 });
});

it.each([
  ['is empty', Buffer.alloc(0)],
  ['is cut', half],
  ['has a changed byte', backup.with(-25, 0xee)],
])('`snapshot -` and `verify -` fail if the stream %s', async (_, bytes) => {
  const node = await sending((response) => response.end(bytes), bytes.length);
  expect(await quorateAt(node, ['snapshot', '-'])).toMatchObject({ code: 1 });
  expect(await quorateAt(node, ['verify', '-'], bytes)).toMatchObject({
    code: 1,
    errors: containing('standard input'),
  });
});

it.each([
  ['--keep', ['--keep=1'], false],
  ['--record', ['--record'], false],
  ['a terminal', [], true],
])('`snapshot -` refuses %s', async (cause, options, isTerminal) => {
  const outcome = await quorateAt('localhost:1', ['snapshot', '-', ...options], '', isTerminal);
  expect(outcome).toMatchObject({ code: 2, output: '', errors: containing(cause) });
});

it('`snapshot` leaves no file after Ctrl-C', async () => {
  const folder = temporaryFolder(onTestFinished);
  const node = await sending((response) => response.write(half, () => program.signal('SIGINT')));
  await using program = Program.node([script, 'snapshot', 'backup', '--url', node], {
    cwd: folder,
  });
  expect(await program.exit).toEqual({ code: null, signal: 'SIGINT' });
  expect(readdirSync(folder)).toEqual([]);
});
