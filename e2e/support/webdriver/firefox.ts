import { writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { freePorts, Program, temporaryFolder } from '@quorate/test-kit';
import type { Launch } from './session.js';

type Reply = [type: 1, id: number, error: { message: string } | null, result: { value?: unknown }];

/** Debian has no geckodriver, so this speaks Marionette, the protocol behind it. */
export const firefox: Launch = async (atEnd) => {
  const [profile, port] = [temporaryFolder(atEnd), await freePorts(2)];
  const preferences = Object.entries({ 'marionette.port': port, ...onlyLoopback(port + 1) });
  const lines = preferences.map(
    ([name, value]) => `user_pref("${name}", ${JSON.stringify(value)});`,
  );
  writeFileSync(join(profile, 'user.js'), lines.join('\n'));
  const args = ['--headless', '--marionette', '--profile', profile];
  const env = { PATH: process.env.PATH, HOME: profile };
  const browser = new Program('firefox-esr', args, { env, detached: true });
  atEnd(() => browser.stop());
  await browser.printed(`Listening on port ${port}`);

  const socket = connect(port, '127.0.0.1');
  const packets = packetsOf(socket);
  // The first packet is a greeting.
  await packets.next();
  let lastId = 0;

  async function send(command: string, parameters: object): Promise<unknown> {
    const json = JSON.stringify([0, ++lastId, `WebDriver:${command}`, parameters]);
    socket.write(`${Buffer.byteLength(json)}:${json}`);
    const [, , error, result] = (await packets.next()).value as Reply;
    if (error) throw browser.failure(`${command}: ${error.message}`);
    return result.value;
  }

  await send('NewSession', {});
  await send('SetWindowRect', { width: 1280, height: 1000 });
  return {
    navigate: (url) => send('Navigate', { url }),
    execute: (script) => send('ExecuteScript', { script, args: [] }),
    performActions: (actions) => send('PerformActions', { actions }),
  };
};

/** Firefox has no switch for all its background requests, so they get a proxy that is not there. Loopback bypasses it. */
const onlyLoopback = (closedPort: number) => ({
  'network.proxy.type': 1,
  'network.proxy.socks': '127.0.0.1',
  'network.proxy.socks_port': closedPort,
  'network.proxy.socks5_remote_dns': true,
  'network.proxy.allow_bypass': false,
  'network.proxy.failover_direct': false,
  'network.captive-portal-service.enabled': false,
  'network.connectivity-service.enabled': false,
  'network.trr.mode': 5,
});

/** Each packet is its length in bytes, a colon, and JSON. */
async function* packetsOf(socket: Socket): AsyncGenerator {
  let bytes = Buffer.alloc(0);
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    bytes = Buffer.concat([bytes, chunk]);
    while (bytes.includes(':')) {
      const start = bytes.indexOf(':') + 1;
      const end = start + Number(bytes.toString('utf8', 0, start - 1));
      if (bytes.length < end) break;
      yield JSON.parse(bytes.toString('utf8', start, end));
      bytes = bytes.subarray(end);
    }
  }
}
