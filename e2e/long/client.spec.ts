import { createRequire } from 'node:module';
import type * as Library from '@quorate/client';
import { build } from 'rolldown';
import { expect, test } from '../support/test.js';

/** In the page. */
declare const quorate: typeof Library;

test('the client batches, lists and saves a backup in a browser, although the leader is paused', async ({
  page,
  cluster,
}) => {
  const { output } = await build({
    input: createRequire(import.meta.url).resolve('@quorate/client'),
    platform: 'browser',
    write: false,
    output: { format: 'iife', name: 'quorate' },
  });
  await page.addInitScript(`${output[0].code}; globalThis.quorate = quorate;`);
  await page.goto(cluster.url);
  const urls = (await cluster.processes()).map(({ url }) => url);
  const db = await page.evaluateHandle((all) => quorate.connect(all, { timeoutMs: 60_000 }), urls);
  await db.evaluate((client) => client.set('bytes', Uint8Array.of(0, 255)));
  await cluster.act((await cluster.leader())!, 'pause');

  const batch = page.waitForRequest('**/batch');
  const seen = await db.evaluate(async (client) => {
    await Promise.all(Array.from({ length: 50 }, (_, i) => client.setJson(`page/${i}`, i)));
    const versions = [];
    for await (const { version } of client.list('page/')) versions.push(version);
    const bytes = [...(await client.getBytes('bytes'))!];
    const backup = await client.backup();
    const { size } = await new Response(backup.body).blob();
    await client.close();
    return { versions, bytes, missing: backup.bytes - size };
  });
  expect(seen).toEqual({ versions: Array(50).fill(1), bytes: [0, 255], missing: 0 });
  expect((await batch).postDataJSON()).toHaveProperty('operations.length', 50);
});
