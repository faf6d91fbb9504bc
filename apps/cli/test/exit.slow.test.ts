import { createServer } from 'node:net';
import { listenOnFreePort, Program } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { script } from './quorate.js';

const reportConnectErrors = `data:text/javascript,
  import { subscribe } from 'node:diagnostics_channel';
  subscribe('undici:client:connectError', ({ error }) => console.log(error.code));`;

it('a command that has ended does not wait for the TLS handshake of a frozen node', async () => {
  const frozen = createServer((socket) => socket.on('error', () => undefined).resume());
  const url = `https://127.0.0.1:${await listenOnFreePort(frozen)}`;
  onTestFinished(() => void frozen.close());
  const args = ['get', 'a', '--url', url, '--timeout', '500ms'];
  await using program = Program.node(['--import', reportConnectErrors, script, ...args]);
  expect(await program.exit).toMatchObject({ code: 1 });
  expect(program.stderr).toContain(url);
  expect(program.stdout).not.toContain('UND_ERR_CONNECT_TIMEOUT');
});
