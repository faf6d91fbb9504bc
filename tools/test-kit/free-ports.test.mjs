import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';
import { promisify } from 'node:util';
import { freePorts } from './free-ports.mjs';

const module = new URL('free-ports.mjs', import.meta.url).href;

test('freePorts never gives a port to two processes, also when nothing listens on it', async () => {
  // All begin their search at the same block.
  const script = `
    Object.defineProperty(process, 'pid', { value: 1 });
    const { freePorts } = await import(${JSON.stringify(module)});
    const ports = [];
    for (let i = 0; i < 10; i++) ports.push(await freePorts(10));
    console.log(JSON.stringify(ports));
    process.stdin.resume();`;
  const children = Array.from({ length: 3 }, () => {
    return promisify(execFile)(process.execPath, ['--input-type=module', '-e', script]);
  });
  // Each process holds its ports until all have answered.
  const answers = children.map(
    ({ child }) => new Promise((done) => child.stdout.once('data', done)),
  );
  const ports = (await Promise.all(answers)).flatMap((answer) => JSON.parse(answer));
  for (const { child } of children) child.stdin.end();
  await Promise.all(children);
  assert.equal(new Set(ports).size, 30);
});

test('freePorts says how many ports it can give at once', async () => {
  await assert.rejects(freePorts(50), /At most 49 ports/);
});
