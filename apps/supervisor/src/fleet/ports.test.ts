import { freePorts } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { listen } from '../../test/held-port.js';
import { checkPorts } from './ports.js';

const alternative = 'use --http-port';

it('resolves if all ports are free', async () => {
  const port = await freePorts(2);
  await expect(
    checkPorts(
      [
        { port, purpose: 'the dashboard' },
        { port: port + 1, purpose: 'HTTP of n1' },
      ],
      alternative,
    ),
  ).resolves.toBeUndefined();
});

it('names every port that is in use, its purpose, and what to do', async () => {
  const [one, two] = [await listen(), await listen()];
  onTestFinished(() => {
    one.server.close();
    two.server.close();
  });
  const check = checkPorts(
    [
      { port: one.port, purpose: 'HTTP of n1' },
      { port: two.port, purpose: 'peers of n2' },
    ],
    alternative,
  );
  await expect(check).rejects.toThrow(`Port ${one.port} (HTTP of n1) is in use.`);
  await expect(check).rejects.toThrow(`Port ${two.port} (peers of n2) is in use.`);
  await expect(check).rejects.toThrow('--http-port');
});

it('refuses the same port for two purposes', async () => {
  const port = await freePorts(1);
  const wanted = [
    { port, purpose: 'the dashboard' },
    { port, purpose: 'HTTP of n1' },
  ];
  await expect(checkPorts(wanted, alternative)).rejects.toThrow(
    /twice, for the dashboard and for HTTP of n1/,
  );
});

it('refuses a port above 65535', async () => {
  await expect(checkPorts([{ port: 65_536, purpose: 'HTTP of n9' }], alternative)).rejects.toThrow(
    '65536',
  );
});
