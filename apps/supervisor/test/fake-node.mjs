// Replaces a real node in tests that only need a process with a status. It reports itself as the leader of a
// cluster. The second request for its status founds this cluster from the list of initial members, and a file
// in its volume records that. POST /bootstrap founds a cluster with only this node. /echo describes its request, /crash ends the process, and a
// WebSocket sends back what it receives. The process ends on SIGTERM and when its supervisor ends. The variable FAKE_NODE selects a failure.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';

const {
  RAFT_NODE_ID: id,
  HTTP_SERVER_PORT: port,
  RAFT_VOLUME_DIR: volume,
  RAFT_INITIAL_MEMBERS: list = '',
  FAKE_NODE,
} = process.env;
const state = join(volume, 'state');
const member = (id, address) => ({ id, address, role: 'voter', url: null });
const initialMembers = list.split(',').map((each) => member(...each.split('=')));
const isListed = initialMembers.some((each) => each.id === id);
/** Members that joined after the cluster was bootstrapped. */
const joined = [];
let wasAsked = false;

if (FAKE_NODE === 'sends other messages') {
  for (const message of [{ 'watch:import': ['a.js'] }, 'text', null]) process.send(message);
}
if (FAKE_NODE === 'crashes') {
  console.error('the disk is on fire');
  process.exit(7);
}
if (FAKE_NODE === 'finds its port in use') {
  process.send({ startFailure: `port ${port} is in use.` });
  process.exit(1);
}
mkdirSync(volume, { recursive: true });

function status() {
  if (wasAsked && isListed && !existsSync(state)) writeFileSync(state, 'list');
  wasAsked = true;
  const bootstrapped = existsSync(state);
  return {
    id,
    clusterId: bootstrapped ? 'c' : null,
    role: bootstrapped ? 'leader' : 'follower',
    leader: null,
    term: 1,
    lastTerm: 1,
    lastIndex: 1,
    connections: [],
    members: bootstrapped ? members() : [],
    outgoing: null,
    configurationIndex: 1 + joined.length,
    configurationCommitted: true,
  };
}

function members() {
  const isAlone = readFileSync(state, 'utf8') === 'alone';
  return [
    ...(isAlone ? initialMembers.filter((each) => each.id === id) : initialMembers),
    ...joined,
  ];
}

const server = createServer(async (request, response) => {
  const { method, url } = request;
  if (url === '/crash') process.exit(1);
  if (url.startsWith('/echo')) {
    let bytes = 0;
    for await (const chunk of request) bytes += chunk.length;
    const { origin, authorization, 'quorate-cluster': cluster } = request.headers;
    response.end(JSON.stringify({ method, url, origin, authorization, cluster, bytes }));
    return;
  }
  const { pathname, searchParams } = new URL(url, 'http://node');
  if (method === 'POST' && pathname === '/bootstrap') writeFileSync(state, 'alone');
  if (method === 'POST' && pathname === '/join') {
    const address = `${searchParams.get('host')}:${searchParams.get('raftPort')}`;
    joined.push(member(searchParams.get('nodeId'), address));
  }
  response.end(JSON.stringify(status()));
});
server.on('upgrade', ({ url, headers: { authorization = '' } }, socket, head) => {
  socket.write(`HTTP/1.1 101 Switching Protocols\r\n\r\n${url} ${authorization}${head}`);
  socket.pipe(socket);
});
if (FAKE_NODE !== 'never answers') {
  server.listen(Number(port), '127.0.0.1', () => {
    // The callback ignores the error if the supervisor has ended meanwhile.
    process.send?.('ready', () => undefined);
  });
}
console.log(`listening on ${port}, for pages of ${process.env.QUORATE_ALLOWED_ORIGINS}`);

process.on('disconnect', () => process.exit(0));
process.on('SIGTERM', () => {
  if (FAKE_NODE !== 'ignores SIGTERM') process.exit(0);
});
