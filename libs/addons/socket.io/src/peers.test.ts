import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@quorate/client';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createAdapter } from './index.js';

it.each([
  ['4.7.5', 1],
  ['4.8.0', 0],
  ['4.10.1', 0],
  ['5.0.0', 1],
])('beside socket.io %s, the adapter is made with %i warnings', async (version, count) => {
  const project = temporaryFolder(onTestFinished);
  const folder = join(project, 'node_modules/socket.io');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ version }));
  const { argv } = process;
  process.argv = ['node', join(project, 'dist/main.js')];
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => {
    process.argv = argv;
    warned.mockRestore();
  });
  const db = connect('http://n1', { fetch: () => Promise.reject(new Error('no cluster')) });
  createAdapter(db);
  await db.close();
  const warning: unknown[] = [expect.stringContaining(`${version} is installed`), 'QuorateWarning'];
  expect(warned.mock.calls).toEqual(Array.from({ length: count }, () => warning));
});
