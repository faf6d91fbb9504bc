// Runs three replicas of your application for a test. Copy this file into your project.
//
// The application must embed its node with `server: serve()`, take the node's settings from the
// environment, and listen on 127.0.0.1 at the port in `PORT`. On Windows, this file needs WSL.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createConnection, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'quorate/client';

const ids = ['n1', 'n2', 'n3'];
const host = '127.0.0.1';
/** The longest wait for a start or an election. It allows for a busy machine. */
const waitMs = 100_000;

/**
 * Runs a command, and kills its whole process group when standard input closes. The system closes
 * that pipe even if the test is killed, so neither a replica nor its children outlive the test.
 */
const launcher = 'exec 3<&0; (read -r _ <&3; kill -KILL 0) & exec "$@" 3<&- </dev/null';

/** Your shell's settings for another cluster must not reach the replicas. */
const inherited = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(RAFT|QUORATE)_|^HTTP_HOST$/.test(name)),
);

/**
 * @typedef {object} Options
 * @property {string} [cwd] The directory in which the command runs.
 * @property {Record<string, string>} [env] Further variables for each replica.
 */

/**
 * Starts a new cluster on free ports, and resolves when all replicas serve requests. Declare the
 * result with `await using`, or call its `close`.
 * @param {string[]} command starts one replica, for example `['node', 'server.mjs']`
 * @param {Options} [options]
 */
export async function startReplicas(command, { cwd, env } = {}) {
  const ports = await freePorts(3 * ids.length);
  const members = ids.map((id) => `${id}=${host}:${ports.pop()}`).join(',');
  const directory = await mkdtemp(join(tmpdir(), 'replicas-'));
  const replicas = ids.map(
    (id) =>
      new Replica(command, cwd, {
        ...inherited,
        ...env,
        PORT: String(ports.pop()),
        HTTP_SERVER_PORT: String(ports.pop()),
        RAFT_NODE_ID: id,
        RAFT_INITIAL_MEMBERS: members,
        RAFT_VOLUME_DIR: join(directory, id),
        QUORATE_CHAOS: 'on',
      }),
  );
  const cluster = new Cluster(replicas, directory);
  try {
    await Promise.all(replicas.map((replica) => replica.restart()));
  } catch (error) {
    await cluster.close();
    throw error;
  }
  return cluster;
}

class Cluster {
  #directory;

  /**
   * @param {Replica[]} replicas
   * @param {string} directory holds the volumes
   */
  constructor(replicas, directory) {
    this.replicas = replicas;
    /** A client of the cluster, with which a test prepares and checks data. */
    this.db = connect(replicas.map(({ nodeUrl }) => nodeUrl));
    this.#directory = directory;
  }

  /** Waits until the replicas that are neither killed nor isolated agree on a leader. */
  leader() {
    return until('a leader', async () => {
      const connected = this.replicas.filter((one) => one.isRunning && !one.isIsolated);
      const statuses = await Promise.all(connected.map((one) => one.status().catch(() => null)));
      return connected.find(({ id }) => statuses.every((status) => status?.leader?.id === id));
    });
  }

  /** Reconnects all isolated replicas. */
  async heal() {
    await Promise.all(this.replicas.map((replica) => replica.heal()));
  }

  /** Kills all replicas, and deletes their data. */
  async close() {
    await this.db.close();
    await Promise.all(this.replicas.map((replica) => replica.kill()));
    await rm(this.#directory, { recursive: true, force: true });
  }

  [Symbol.asyncDispose]() {
    return this.close();
  }
}

class Replica {
  /** The end of what the replica has printed since its last start. */
  output = '';
  isRunning = false;
  isIsolated = false;
  #spawn;
  #kill = async () => {};

  /**
   * @param {string[]} command
   * @param {string | undefined} cwd
   * @param {Record<'RAFT_NODE_ID' | 'PORT' | 'HTTP_SERVER_PORT', string> & NodeJS.ProcessEnv} env
   */
  constructor(command, cwd, env) {
    this.id = env.RAFT_NODE_ID;
    /** The address of your application. */
    this.url = `http://${host}:${env.PORT}`;
    /** The address of its node's REST API. */
    this.nodeUrl = `http://${host}:${env.HTTP_SERVER_PORT}`;
    this.#spawn = () =>
      spawn('sh', ['-c', launcher, 'sh', ...command], { cwd, env, detached: true });
  }

  /** Crashes the replica with SIGKILL. Its data stays. */
  kill() {
    return this.#kill();
  }

  /**
   * Kills the replica if it is running, and starts it with the same data and ports. Resolves when
   * it serves requests. That needs a majority, so restart several replicas with `Promise.all`.
   */
  async restart() {
    await this.kill();
    this.#start();
    await until(`${this.id} to serve requests`, async () => {
      if (!this.isRunning) throw new Error('Its process has ended.');
      return this.#isReady();
    }).catch((error) => {
      const needs = 'It needs `server: serve()`, a majority, and to listen on PORT.';
      throw new Error(`${this.id} has not started. ${error.message} ${needs}\n${this.output}`);
    });
  }

  /** Cuts the replica off from the others, until `heal` or a restart. Its users still reach it. */
  async isolate() {
    const cut = { direction: 'both', effect: { type: 'cut' }, owner: 'test', ttlMs: 3_600_000 };
    for (const peer of ids.filter((id) => id !== this.id)) {
      await this.#request('POST', '/faults', { ...cut, peer });
    }
    this.isIsolated = true;
  }

  async heal() {
    if (this.isIsolated) await this.#request('DELETE', '/faults');
    this.isIsolated = false;
  }

  /** @returns {Promise<{ role: string, term: number, leader: { id: string } | null }>} */
  async status() {
    return JSON.parse(await this.#request('GET', '/status'));
  }

  #start() {
    const child = this.#spawn();
    this.output = '';
    this.isRunning = true;
    const print = (/** @type {unknown} */ text) => {
      this.output = (this.output + String(text)).slice(-100_000);
    };
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', print);
    child.on('error', print);
    const closed = new Promise((resolve) => child.on('close', resolve)).then(() => {
      this.isRunning = false;
      this.isIsolated = false;
    });
    this.#kill = () => {
      child.stdin.destroy();
      return closed;
    };
  }

  async #isReady() {
    const socket = createConnection(Number(new URL(this.url).port), host);
    try {
      await once(socket, 'connect');
      await this.#request('GET', '/health/ready');
      return true;
    } catch {
      return false;
    } finally {
      socket.destroy();
    }
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {object} [json]
   */
  async #request(method, path, json) {
    const response = await fetch(this.nodeUrl + path, {
      method,
      signal: AbortSignal.timeout(waitMs),
      ...(json && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(json) }),
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${this.id} has rejected ${method} ${path}: ${text}`);
    return text;
  }
}

/**
 * Calls `find` until it returns something.
 * @template T
 * @param {string} what
 * @param {() => Promise<T | false | undefined>} find
 * @returns {Promise<T>}
 */
async function until(what, find) {
  for (const end = performance.now() + waitMs; performance.now() < end; await sleep(50)) {
    const found = await find();
    if (found) return found;
  }
  throw new Error(`The test has waited ${waitMs / 1000} seconds for ${what}.`);
}

/**
 * All ports stay open until the last is chosen, so that they differ.
 * @param {number} count
 */
async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, host));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map(
    (server) => /** @type {import('node:net').AddressInfo} */ (server.address()).port,
  );
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}
