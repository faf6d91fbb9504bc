import { Server } from 'node:net';
import { useDualLocalhost } from '@quorate/test-kit/dual-localhost';
import { fastify } from 'fastify';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { listen } from './listen.js';

beforeEach(useDualLocalhost);

it('each address of localhost has a listen backlog of 4,096 connections', async () => {
  const listens = vi.spyOn(Server.prototype, 'listen');
  onTestFinished(() => listens.mockRestore());
  await using server = fastify();
  await listen(server, { host: 'localhost', port: 0 });
  expect(listens.mock.calls).toMatchObject([[{ backlog: 4096 }], [{ backlog: 4096 }]]);
});
