import { createServer } from 'node:http';
import { parseArgs } from 'node:util';
import { fileLog, fileSnapshots, RaftError, RaftNode, tcpTransport } from 'quorate/raft';
import { Bank } from './bank.mjs';

const args = parseArgs({ options: { bootstrap: { type: 'boolean' } }, allowPositionals: true });
const [id, httpPort, raftPort] = args.positionals;
if (!id || !Number(httpPort) || !Number(raftPort) || args.positionals.length > 3) {
  throw new Error('Usage: node server.mjs ID HTTP_PORT RAFT_PORT [--bootstrap]');
}

const dir = `sqlite-data/${id}`;
const bank = new Bank(`${dir}/bank.db`);
const node = await RaftNode.open({
  id,
  stateMachine: bank,
  log: fileLog({ dir }),
  snapshots: fileSnapshots({ dir: `${dir}/snapshots`, retain: 1 }),
  transport: tcpTransport({ listen: { host: '127.0.0.1', port: Number(raftPort) } }),
  // A checkpoint blocks the event loop, which must not cause an election.
  timing: { electionMs: [3000, 6000] },
});

if (args.values.bootstrap && node.status.lastIndex === 0) {
  // A member that has lost its volume is blank too. So the node first listens for its cluster.
  await node.bootstrap({ timeoutMs: 30_000 }).catch((error) => {
    if (error.code !== 'already-bootstrapped') throw error;
    console.warn(error.message);
  });
}

/** @param {import('./bank.mjs').Change} change */
const write = async (change) => (await node.propose(Buffer.from(JSON.stringify(change)))).result;

/** @type {Record<string, (param: (name: string) => string) => unknown>} */
const routes = {
  'PUT /join': (param) => node.membership.add({ id: param('id'), address: param('address') }),
  'PUT /account': (param) => write(['open', param('name'), param('balance')]),
  'PUT /transfer': (param) =>
    write(['transfer', ...['id', 'from', 'to', 'amount', 'memo'].map(param)]),
  'GET /account': (param) => node.read(() => bank.account(param('name'))),
  'PUT /snapshot': () => node.snapshot(),
  'GET /status': () => ({ role: node.status.role, unreadiness: node.unreadiness }),
};

/** @type {(message: string) => never} */
const invalid = (message) => {
  throw new RaftError('invalid-argument', message, { outcome: 'not-applied', retryable: false });
};

const server = createServer(async ({ method, url }, response) => {
  response.setHeader('content-type', 'application/json');
  try {
    const { pathname, searchParams } = new URL(`http://localhost${url}`);
    const route = routes[`${method} ${pathname}`];
    if (!route) invalid(`Use one of these routes: ${Object.keys(routes).join(', ')}.`);
    const body = await route((name) => searchParams.get(name) ?? invalid(`${name} is missing.`));
    response.end(`${JSON.stringify(body)}\n`);
  } catch (error) {
    const { code, message, outcome = 'unknown' } = /** @type {Partial<RaftError>} */ (error);
    response.statusCode = code === 'invalid-argument' || code === 'command-failed' ? 400 : 503;
    response.end(`${JSON.stringify({ code, message, outcome })}\n`);
  }
});
server.listen(Number(httpPort), '127.0.0.1', () => console.log(`listening, pid ${process.pid}`));

// `close` transfers the leadership, settles the open calls, and ends the events.
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => node.close());
for await (const event of node.events({ since: 1 })) {
  if (event.type === 'leader-changed') console.log(`term ${event.term}: leader ${event.leader}`);
  else if ('error' in event) console.warn(JSON.stringify(event));
}
server.close().closeAllConnections();
