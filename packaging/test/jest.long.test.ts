import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { freePorts, listenOnFreePort, packBuiltPackage, temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished } from 'vitest';
import { run } from './bullmq/project.js';

const testsFor = (busyPort: number, freePort: number) => `
  const { connect } = require('quorate/client');
  const { embed } = require('quorate/embed');

  it('a refused connection', () =>
    expect(connect('http://localhost:${freePort}').removePrefix('a')).rejects.toMatchObject({
      outcome: 'not-applied',
      message: expect.stringContaining('ECONNREFUSED'),
    }));

  it('a server without TLS', () =>
    expect(connect('https://127.0.0.1:${busyPort}').get('a')).rejects.toMatchObject({ code: 'tls' }));

  it('a token file that is missing', () => {
    const token = () => require('node:fs').readFileSync('missing', 'utf8');
    return expect(connect('http://127.0.0.1:${busyPort}', { token }).get('a')).rejects.toThrow('failed. ENOENT');
  });

  it('a port that is in use', () => {
    const variables = { HTTP_SERVER_PORT: ${busyPort} };
    const server = require('quorate/server').serve();
    return expect(embed({ inMemory: true, server, variables })).rejects.toThrow('HTTP_SERVER_PORT=');
  });`;

it('in Jest, where the errors of Node.js are no instances of Error, errors keep their codes and causes', async () => {
  const project = temporaryFolder(onTestFinished);
  await using server = createServer();
  const tests = testsFor(await listenOnFreePort(server), await freePorts(1));
  writeFileSync(join(project, 'errors.test.js'), tests);
  writeFileSync(join(project, 'package.json'), '{}');
  await run(project, 'npm', 'install', '--ignore-scripts', 'jest@30', packBuiltPackage(project));
  const output = await run(project, 'npx', 'jest', '--testTimeout=40000');
  expect(output).toContain('4 passed');
});
