// `npm run volumes`: each release that has no stored volume writes one with its own code.
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { releasedCheckout, releasesSince } from '@quorate/test-kit';
import { archiveOf, hasQueue, places, startApplication } from './application.mjs';

/** Cluster time stands still while no node runs, so nothing expires in an archive. */
const ttlMs = 600_000;

async function fill(volumeDir, { version, commit }) {
  const folder = await releasedCheckout(commit);
  const { app, stock, mail, send, countOnce } = await startApplication(folder, volumeDir);
  for (const place of places) {
    const lease = await send('POST', `/leases?ttlMs=${ttlMs}`);
    await send('POST', `/locks/${place}?lease=${lease.id}`);
    await send('PUT', `/kv/${place}/leased?lease=${lease.id}`, 'é');
    await send('PUT', `/kv/${place}/ttl?ttlMs=${ttlMs}`, 'tea');
    await send('PUT', `/kv/${place}/version`, (await send('GET', '/version')).version);
    await countOnce(place);
    await stock.put(place, new Map([['tea', 3n]]));
    if (hasQueue(version)) await mail().add({ place });
    if (place === 'snapshot') await app.node.snapshot();
  }
  await app.close();
}

for (const release of releasesSince('0.2')) {
  const archive = archiveOf(release.version);
  if (existsSync(archive)) continue;
  const volumeDir = mkdtempSync(join(tmpdir(), 'quorate-volume-'));
  try {
    await fill(volumeDir, release);
    const anonymous = ['--owner=0', '--group=0', '--numeric-owner'];
    execFileSync('tar', ['-czf', archive, ...anonymous, '-C', volumeDir, '.']);
    process.stdout.write(`Recorded ${archive}\n`);
  } finally {
    rmSync(volumeDir, { recursive: true });
  }
}
