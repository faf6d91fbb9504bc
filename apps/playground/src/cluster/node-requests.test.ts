import { beforeAll, expect, test } from 'vitest';
import { Server } from './server.js';
import { Simulation } from './simulation.js';

const simulation = new Simulation(1);
const server = new Server(simulation, () => undefined);

beforeAll(async () => {
  await simulation.begin();
  await simulation.runUntil(3_000);
});

async function ask(method: string, path: string, json?: object) {
  const body = json === undefined ? null : JSON.stringify(json);
  const answering = server.answer({ node: 'n2', method, path, headers: {}, body });
  await simulation.runUntil(simulation.timeline.now + 500);
  const answer = (await answering)!;
  return { status: answer.status, text: String(answer.body) };
}

test('a batch in a session is applied once, however often it is sent', async () => {
  const { id } = JSON.parse((await ask('POST', '/sessions')).text) as { id: number };
  const operations = [{ type: 'set', key: 'a/b', value: '1', session: { id, sequence: 1 } }];
  const first = await ask('POST', '/batch', { operations });
  expect(await ask('POST', '/batch', { operations })).toEqual(first);
  expect(await ask('GET', '/kv/a%2Fb')).toEqual({ status: 200, text: '1' });
  expect((await ask('DELETE', `/sessions/${id}`)).status).toBe(204);
});

test.each([
  ['DELETE', '/kv', "'prefix' is missing"],
  ['GET', '/kv/a?consistency=none', "consistency='none'"],
  ['GET', '/log?limit=501', "limit='501'"],
  ['POST', '/members/changes', 'changes: '],
])('%s %s is refused as by a real node', async (method, path, message) => {
  const { status, text } = await ask(method, path, {});
  expect([status, text]).toEqual([400, expect.stringContaining(message)]);
});
