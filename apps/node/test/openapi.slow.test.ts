import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import type { OpenAPIObject } from '@nestjs/swagger';
import { Log, type StartingNode, startNode } from '@quorate/embed/internals';
import { routes } from '@quorate/services/routes';
import { readConfig } from '@quorate/settings';
import { Program, samplesOf } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { NeedsRole } from '../src/http/access.guard.js';
import { createApp } from '../src/app.js';
import { ClusterController } from '../src/controllers/cluster.controller.js';
import { send } from './coordination-requests.js';
import { type Operation, operationsIn } from './operations.js';

let cluster: Cluster<NodeProcess>;
/** The built program. */
let node: NodeProcess;
let document: OpenAPIObject;
let operations: Operation[];

beforeAll(async () => {
  cluster = await Cluster.start(NodeProcess, 1, { QUORATE_CHAOS: 'on' });
  node = cluster.nodes[0]!;
  document = await success(node.fetch('/openapi.json'));
  operations = operationsIn(document);
});

afterAll(() => cluster[Symbol.asyncDispose]());

/** Starts a node whose application the test has changed. */
async function changedNode(change: (app: NestFastifyApplication) => void): Promise<HostedNode> {
  const place = await Cluster.prepare(HostedNode, 1);
  onTestFinished(() => place[Symbol.asyncDispose]());
  const changed = place.nodes[0]!;
  const config = readConfig(changed.environment(), false);
  const log = new Log(() => undefined);
  const start = async (starting: StartingNode) => {
    const app = await createApp(starting, await starting.open(), null, null);
    change(app);
    await app.listen(config.http.port, config.http.host);
    return app;
  };
  onTestFinished((await startNode(config, log, { server: { start } })).close);
  return changed;
}

it('apart from the stream, the server has only the routes of the document, and a global guard that denies everything refuses each', async () => {
  const served: string[] = [];
  const closed = await changedNode((app) => {
    app.useGlobalGuards({ canActivate: () => false });
    const server = app.getHttpAdapter().getInstance();
    server.addHook('onRoute', ({ method, url }) => {
      if (method !== 'HEAD' && url !== '/*' && url !== '/socket.io/') {
        served.push(`${String(method)} ${url.replace(/\*|:\w+/, '9')}`);
      }
    });
  });
  expect(served).toContain('PUT /kv/9');
  expect(served.toSorted()).toEqual(
    operations.map(({ method, path }) => `${method} ${path}`).toSorted(),
  );
  for (const line of [...served, 'GET /nowhere', 'HEAD /kv/a']) {
    expect((await send(closed, line)).status, line).toBe(403);
  }
});

it('each route of the table has a method of a controller with its name and its path', () => {
  const pattern = (at: string) => at.replace(/\*|:\w+|{\w+}/, '*');
  const served = operations.map((one) => [one.operationId, pattern(`${one.method} ${one.route}`)]);
  const listed = Object.entries(routes).map(([name, { at }]) => [name, pattern(at)]);
  expect(Object.fromEntries(served)).toEqual(Object.fromEntries(listed));
});

it('a route without a role is refused, also on a node without tokens', async () => {
  const handler = Reflect.get(ClusterController.prototype, 'getVersion');
  const role: unknown = Reflect.getMetadata(NeedsRole.KEY, handler);
  onTestFinished(() => Reflect.defineMetadata(NeedsRole.KEY, role, handler));
  const forgetful = await changedNode(() => Reflect.deleteMetadata(NeedsRole.KEY, handler));
  expect((await failure(forgetful.fetch('/version'), 403)).message).toContain('no role');
});

// An error describes only the first mistake of a request.
const validParameters: Record<string, string> = { question: '0'.repeat(64), size: '1%25' };

/** The request line of an operation, with its required parameters and `query`. */
function lineOf({ method, path, parameters }: Operation, query: string): string {
  const given = new URLSearchParams(query);
  const required = parameters
    .filter((one) => one.required && one.in === 'query' && !given.has(one.name))
    .map(({ name }) => `&${name}=${validParameters[name] ?? 9000}`);
  return `${method} ${path}?${query}${required.join('')}`;
}

async function rejectionOf(line: string, body: object = {}): Promise<string> {
  return (await failure(send(node, line, line.startsWith('POST') ? body : null), 400)).message;
}

it('every route rejects an unknown parameter, and accepts `_`', async () => {
  for (const operation of operations) {
    const line = lineOf(operation, '_=1&unknown=1');
    expect(await rejectionOf(line), line).toContain("no parameter 'unknown'");
  }
});

it('every route rejects an invalid value in each of its parameters', async () => {
  for (const operation of operations) {
    const names = operation.parameters.filter((one) => one.in === 'query').map(({ name }) => name);
    for (const name of new Set(['_', ...names])) {
      const line = lineOf(operation, `${name}=%ff`);
      expect(await rejectionOf(line), line).toContain(`'${name}' is not percent-encoded`);
    }
  }
});

it('every route with a JSON body rejects an unknown field', async () => {
  const withJson = operations.filter(
    ({ operationId }) => 'body' in routes[operationId as keyof typeof routes],
  );
  expect(withJson).not.toEqual([]);
  for (const operation of withJson) {
    const line = lineOf(operation, '_=1');
    expect(await rejectionOf(line, { unknown: 1 }), line).toMatch(/unknown|Invalid input/);
  }
});

it('each operation has its own id, and each reference has its schema', () => {
  expect(new Set(operations.map(({ operationId }) => operationId)).size).toBe(operations.length);
  const references = [
    ...JSON.stringify(document).matchAll(/"\$ref":"#\/components\/schemas\/(\w+)"/g),
  ];
  expect(new Set(references.map(([, name]) => name))).toEqual(
    new Set(Object.keys(document.components!.schemas!)),
  );
});

it('the first section of /docs has set, get and remove, and links to join', () => {
  const first = operations.filter(({ tags }) => tags.includes(document.tags![0]!.name));
  expect([...new Set(first.map(({ route }) => route))]).toEqual(['/set', '/get', '/remove']);
  expect(document.tags![0]!.description).toContain('(#/members/join)');
});

it('join keeps `members` as its tag, after which generated clients name its module', () => {
  const joins = operations.filter(({ route }) => route === '/join');
  expect(joins.map(({ tags }) => tags[0])).toEqual(['members', 'members']);
});

it('the page /docs gets its script and style from the node', async () => {
  const page = await (await node.fetch('/docs')).text();
  const files = [...page.matchAll(/(?:src|href)="(?!data:)([^"]+)"/g)].map(([, file]) => file);
  expect(files).toHaveLength(2);
  for (const file of files) {
    const answer = await node.fetch(`/${file}`);
    expect(answer.status).toBe(200);
    expect((await answer.text()).length).toBeGreaterThan(100_000);
  }
});

it.each([
  [0, 'n1 leader'],
  [1, 'election won'],
])('example %i in docs/reference/stream.md prints "%s"', async (index, text) => {
  const examples = samplesOf('docs/reference/stream.md', 'code');
  const example = examples[index]!.replace('http://localhost:8000', node.url);
  await using program = Program.node(['--input-type=module', '--eval', example]);
  await program.printed(text);
});

it('keeps the name of each released schema, because generated clients use it as a type name', () => {
  const released = `Access AutopilotStatus BatchAnswer BatchFailure BatchRequest BatchTouch BatchTxn CommandEffect ConditionFailedBody
    Connection ElectionStarted ErrorBody Fault FaultList FaultRequest Fence Folder FolderPage FoundValue Healthy
    KeyCount KeyList KeySearch KeyTree KeyValue Leader LeaseContents LeaseDetails LeaseGranted LeaseList Limits Lock
    LockHolder LockList LockReleased LockRequester LogEntry LogPage Member MemberChanges MemberList NodeStatus
    NodeVersion PrefixLimit PrefixLimitList PrefixRemoved ProbeRequest Probed Progress QuotaCause QuotaExceededBody
    QuotaParts QuotaStatus RefusedCopy Removed RenewalList RenewalRequest SessionOpened SnapshotTaken SnapshotTransfer
    StateChild StateHistory StateHistoryEntry StateLevel StateList StateSummary TokenCheck Touched
    TreeKey TxnAnswer TxnRequest Usage WatchChangeEvent WatchEndEvent WatchEvent WatchProgressEvent WatchResetEvent
    WatchedLock WatchedRemove WatchedSet Written`;
  const names = Object.keys(document.components?.schemas ?? {});
  expect(released.split(/\s+/).filter((name) => !names.includes(name))).toEqual([]);
});
