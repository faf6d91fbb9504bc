import { once } from 'node:events';
import { createServer, request as forward } from 'node:http';
import { type AddressInfo, createConnection } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { text } from 'node:stream/consumers';
import { connect } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { beforeAll, expect, it, onTestFinished } from 'vitest';
import { jobs, newProcess } from './test/in-process.js';

let url: string;
let clients = 0;
beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  ({ url } = cluster.nodes[0]!);
  return () => cluster[Symbol.asyncDispose]();
});

/** The proxy responds with the status to each HTTP request whose URL or body it rejects. It does not inspect a WebSocket. */
async function behindProxy(
  status: number,
  rejects: (request: string) => boolean,
  hasWebSocket = false,
) {
  const ignore = () => undefined;
  const proxy = createServer((request, response) => {
    const { method, headers, url: path = '' } = request;
    text(request).then((body) => {
      if (rejects(path + body)) return response.writeHead(status).end();
      return forward(url + path, { method, headers }, (answer) => {
        response.writeHead(answer.statusCode!, answer.headers);
        pipeline(answer, response).catch(() => answer.destroy());
      })
        .on('error', ignore)
        .end(body);
    }, ignore);
  });
  let isUpgraded = false;
  proxy.on('upgrade', ({ url: path = '', headers }, socket) => {
    const node = createConnection(Number(new URL(url).port), '127.0.0.1');
    const lines = Object.entries(headers).map((header) => header.join(': '));
    node.write([`GET ${path} HTTP/1.1`, ...lines, '', ''].join('\r\n'));
    pipeline(socket, node, socket).catch(ignore);
    isUpgraded = true;
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => proxy.close().closeAllConnections());
  const { port } = proxy.address() as AddressInfo;
  const db = connect(`http://127.0.0.1:${port}`, {
    discover: false,
    ...(!hasWebSocket && { fetch }),
  });
  onTestFinished(() => db.close());
  if (hasWebSocket) await until('the WebSocket opens', () => db.get('key').then(() => isUpgraded));
  return newProcess(db.withPrefix(`${clients++}/`));
}

it('a result that a proxy forbids fails only its own job, without a retry', async () => {
  const { queue, work, hasCounts } = await behindProxy(403, (request) =>
    request.includes('blocked'),
  );
  await queue.addBulk(jobs(10, { attempts: 3 }));
  const worker = work(({ data }) => Promise.resolve(data === 3 ? 'blocked' : 'sent'), {
    concurrency: 5,
  });
  await new Promise((resolve) => worker.once('failed', resolve));
  await hasCounts({ completed: 9, failed: 1 });
  expect(await queue.getFailed()).toMatchObject([
    { data: 3, attemptsStarted: 1, failedReason: expect.stringContaining('403') as string },
  ]);
  await worker.close();
});

it.each([0, 1])(
  'a failure reason that a proxy forbids is replaced, and costs one attempt (backoff: %i ms)',
  async (backoff) => {
    const { queue, work, hasCounts } = await behindProxy(403, (request) =>
      request.includes('blocked'),
    );
    await queue.add('job', 0, { attempts: 2, backoff });
    work(() => Promise.reject(new Error('blocked')));
    await hasCounts({ failed: 1 });
    expect(await queue.getFailed()).toMatchObject([
      {
        attemptsMade: 2,
        attemptsStarted: 2,
        failedReason: expect.stringContaining('403') as string,
      },
    ]);
  },
);

it.each([false, true])(
  'a proxy that forbids all requests for a while fails no job (open WebSocket: %s)',
  async (hasWebSocket) => {
    // This result is too large for the WebSocket.
    const result = 'x'.repeat(100_000);
    let rejected = 0;
    const rejects = (request: string) =>
      (rejected > 0 || request.includes(result)) && rejected++ < 20;
    const { queue, work, hasCounts } = await behindProxy(403, rejects, hasWebSocket);
    await queue.add('job', 0);
    work(() => Promise.resolve(result));
    await until('the proxy accepts requests again', () => rejected >= 20);
    await hasCounts({ completed: 1 });
  },
);

it.each([403, 404, 429, 502])(
  'jobs are added if a proxy responds to /limits with %i',
  async (status) => {
    const { queue } = await behindProxy(status, (request) => request.includes('/limits'));
    await queue.add('job', 0);
    await queue.addBulk(jobs(100));
    expect(await queue.count()).toBe(101);
  },
);

it('an outage that ends with the next write does not disable the headroom check', async () => {
  let isDown = true;
  const { db, queue } = await behindProxy(404, (request) => {
    if (request.includes('probe')) isDown = false;
    return isDown && request.includes('/limits') && request.includes('queues');
  });
  await db.setLimit('bullmq/', 800_000);
  await expect(queue.add('job', 'x'.repeat(710_000))).rejects.toThrow('kept for workers');
});
