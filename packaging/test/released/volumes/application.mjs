// The application that writes the stored volumes with earlier releases, and opens them with this one.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { freePorts } from '@quorate/test-kit';

/** A volume has each kind of data in its snapshot, and again in the log after it. */
export const places = ['snapshot', 'log'];

export const archiveOf = (version) => join(import.meta.dirname, `${version}.tar.gz`);

export const hasQueue = (version) => version !== '0.2';

/** @param {string} folder of the built package */
export async function startApplication(folder, volumeDir) {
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
  });
  await app.node.barrier();

  /** Unlike those of `app.db`, a lease that is granted over HTTP outlives the application. */
  async function send(method, path, body, headers) {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body, headers });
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
  return { app, stock, mail, send, countOnce };
}
