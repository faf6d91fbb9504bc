// The application that writes the stored volumes with earlier releases, and opens them with this one.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { freePorts } from '@quorate/test-kit';
import { isSince } from './archives.mjs';

/** A volume has each kind of data in its snapshot, and again in the log after it. */
export const places = ['snapshot', 'log'];

/** Cluster time stands still while no node runs, so nothing expires in an archive. */
export const ttlMs = 600_000;

/** @param {string} folder of the built package */
export async function startApplication(folder, volumeDir, options = {}) {
  const load = createRequire(join(folder, 'package.json'));
  /** @type {typeof import('../../../../libs/embed/dist/index.js')} */
  const { embed, Replicated } = load('quorate/embed');
  const Stock = Replicated({}, { put: (state, name, value) => void (state[name] = value) });
  const stock = new Stock();
  const port = await freePorts(1);
  const app = await embed({
    states: { stock },
    server: load('quorate/server').serve(),
    timeoutMs: 100_000,
    variables: { RAFT_VOLUME_DIR: volumeDir, HTTP_SERVER_PORT: port },
    ...options,
  });
  await app.node.barrier();
  const url = `http://127.0.0.1:${port}`;

  /** Unlike those of `app.db`, a lease that is granted over HTTP outlives the application. */
  async function send(method, path, body, headers) {
    const response = await fetch(url + path, { method, body, headers });
    assert.ok(response.ok, `${method} ${path}: ${await response.clone().text()}`);
    return response.json();
  }

  function countOnce(place) {
    const body = JSON.stringify({ then: [{ type: 'increment', key: `${place}/count` }] });
    const headers = { 'content-type': 'application/json', 'idempotency-key': place };
    return send('POST', '/txn', body, headers);
  }

  /** @type {() => import('@quorate/queue').Queue<unknown>} */
  const mail = () => load('quorate/queue').queue(app.db, 'mail');
  return { app, url, load, stock, mail, send, countOnce };
}

export async function fillVolume(folder, volumeDir, version) {
  const { app, stock, mail, send, countOnce } = await startApplication(folder, volumeDir);
  for (const place of places) {
    const lease = await send('POST', `/leases?ttlMs=${ttlMs}`);
    await send('POST', `/locks/${place}?lease=${lease.id}`);
    await send('PUT', `/kv/${place}/leased?lease=${lease.id}`, 'é');
    await send('PUT', `/kv/${place}/ttl?ttlMs=${ttlMs}`, 'tea');
    await send('PUT', `/kv/${place}/version`, (await send('GET', '/version')).version);
    await countOnce(place);
    await stock.put(place, new Map([['tea', 3n]]));
    if (isSince('0.3', version)) await mail().add({ place });
    if (place === 'snapshot') await app.node.snapshot();
  }
  await app.close();
}
