// Tests the shop of docs/applications/first-app.md. Copy it beside `server.mjs` and `replicas.mjs`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { startReplicas } from './replicas.mjs';

await test('no seat is sold twice when the leader crashes in a rush', async () => {
  await using cluster = await startReplicas(['node', 'server.mjs']);
  const leader = await cluster.leader();
  const seats = Array.from({ length: 100 }, async (_, seat) => {
    const buyers = cluster.replicas.map(async ({ id, url }) => {
      const response = await fetch(`${url}/${seat}/${id}`, { method: 'POST' });
      return (await response.text()) === 'booked\n' ? [id] : [];
    });
    return (await Promise.all(buyers.map((buyer) => buyer.catch(() => [])))).flat();
  });
  await Promise.race(seats);
  await leader.kill();
  for (const [seat, winners] of (await Promise.all(seats)).entries()) {
    const owner = await cluster.db.get(`seats/${seat}`);
    assert.ok(owner, `seat ${seat} is unsold`);
    for (const winner of winners) assert.equal(winner, owner, `seat ${seat} was sold twice`);
  }
});
