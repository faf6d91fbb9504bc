import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  EventBatch,
  type FaultEffect,
  type NodeEvent,
  NodeStatus,
  type NodeProcess,
  type ProcessAction,
  ProcessList,
} from '@quorate/contract';
import { freePorts, Program } from '@quorate/test-kit';
import { io } from 'socket.io-client';
import { supervisor } from './own-programs.js';

/** The three founders and the nodes that a test may add. */
const maxNodes = 7;

/**
 * Longer than the default. On a busy machine, a node may get no processor time for a whole default timeout; then the
 * leader would change in the middle of a test. A leader whose process ends is still replaced at once.
 */
const electionMs = '1500-2500';

/** An allowed host name of every cluster. Only a browser with a resolver rule finds it. */
export const hostName = 'box.example.test';

/** A supervisor and its node processes, with their own ports and data directory. */
export class Cluster {
  /** HTTP addresses of the nodes. Cached, because the list of processes includes their logs and is large. */
  readonly #urls = new Map<string, string>();

  #process: Program;

  private constructor(
    private readonly args: readonly string[],
    readonly port: number,
    private readonly dataDir: string,
    private readonly env: NodeJS.ProcessEnv,
  ) {
    this.#process = this.#spawn(args);
  }

  static async start(env: NodeJS.ProcessEnv = {}): Promise<Cluster> {
    const dataDir = await mkdtemp(join(tmpdir(), 'quorate-e2e-'));
    const port = await freePorts(1);
    const nodePorts = await freePorts(2 * maxNodes);
    const options = {
      '--port': port,
      '--http-port': nodePorts,
      '--raft-port': nodePorts + maxNodes,
      '--data-dir': dataDir,
    };
    const args = Object.entries(options).flatMap(([name, value]) => [name, String(value)]);
    const cluster = new Cluster(args, port, dataDir, env);
    try {
      await cluster.until('a leader', () => cluster.leader());
    } catch (error) {
      await cluster.stop();
      throw error;
    }
    return cluster;
  }

  get url(): string {
    return `http://localhost:${this.port}`;
  }

  /** Stops the supervisor and all nodes, but keeps their data. */
  async end(): Promise<void> {
    await this.#process.stop();
  }

  /** Stops the supervisor if it runs, and starts it again with the same data. */
  async restart(): Promise<void> {
    await this.end();
    this.#process = this.#spawn(this.args);
    await this.until('the list of processes', () => this.processes().catch(() => null));
  }

  /** Replaces the cluster by a new one on the same ports, as `npm start -- --fresh` does. */
  async startFresh(): Promise<void> {
    await this.end();
    this.#process = this.#spawn([...this.args, '--fresh']);
    await this.until('a leader', () => this.leader());
  }

  async stop(): Promise<void> {
    await this.end();
    await rm(this.dataDir, { recursive: true, force: true });
  }

  async processes(): Promise<readonly NodeProcess[]> {
    const response = await fetch(`${this.url}/api/processes`);
    const { processes } = ProcessList.parse(await response.json());
    for (const { id, url } of processes) this.#urls.set(id, url);
    return processes;
  }

  async node(id: string): Promise<NodeProcess> {
    const found = (await this.processes()).find((process) => process.id === id);
    if (found === undefined) throw new Error(`there is no node ${id}`);
    return found;
  }

  async urlOf(id: string): Promise<string> {
    return this.#urls.get(id) ?? (await this.node(id)).url;
  }

  /** Requests an action on a node's process from the supervisor. */
  async act(id: string, action: ProcessAction): Promise<void> {
    const response = await fetch(`${this.url}/api/nodes/${id}/${action}`, { method: 'POST' });
    if (!response.ok) throw new Error(`${action} ${id}: ${await response.text()}`);
  }

  /** Starts one more node, without adding it to the cluster. */
  async startNode(): Promise<void> {
    const response = await fetch(`${this.url}/api/nodes`, { method: 'POST' });
    if (!response.ok) throw new Error(`could not start a node: ${await response.text()}`);
  }

  /** The supervisor polls the configuration, and reports a removal only for a node that it has seen as a member. */
  async untilSeenAsMember(id: string): Promise<void> {
    await this.until(`the supervisor to see the member ${id}`, async () => {
      const stored = await readFile(join(this.dataDir, 'cluster.json'), 'utf8');
      const { nodes } = JSON.parse(stored) as { nodes: { id: string; membership?: object }[] };
      return nodes.find((node) => node.id === id)?.membership;
    });
  }

  /** Removes a stopped node and its data from the supervisor. */
  async forget(id: string): Promise<void> {
    const response = await fetch(`${this.url}/api/nodes/${id}`, { method: 'DELETE' });
    if (!response.ok) throw new Error(`could not remove ${id}: ${await response.text()}`);
    this.#urls.delete(id);
  }

  /** Sends a request to a node. Throws if the answer is an error. */
  async request(id: string, method: string, path: string, body?: object): Promise<Response> {
    const url = await this.urlOf(id);
    const json = { 'content-type': 'application/json' };
    const init = body === undefined ? {} : { headers: json, body: JSON.stringify(body) };
    const response = await fetch(url + path, { method, ...init });
    if (!response.ok) throw new Error(`${method} ${path} at ${id}: ${await response.text()}`);
    return response;
  }

  /** Injects a fault for messages from one node to another, without using the dashboard. */
  async fault(from: string, to: string, effect: FaultEffect): Promise<void> {
    const fault = { peer: to, direction: 'out', effect, owner: 'a test', ttlMs: 600_000 };
    await this.request(from, 'POST', '/faults', fault);
  }

  /** The status of a node; null when it does not answer. */
  async status(id: string): Promise<NodeStatus | null> {
    const url = await this.urlOf(id);
    try {
      const response = await fetch(`${url}/status`, { signal: AbortSignal.timeout(2_000) });
      return NodeStatus.parse(await response.json());
    } catch {
      return null;
    }
  }

  /** The events that a node has in memory, oldest first. */
  async events(id: string): Promise<readonly NodeEvent[]> {
    const url = await this.urlOf(id);
    const socket = io(url, { transports: ['websocket'], reconnection: false });
    try {
      return await new Promise((resolve, reject) => {
        socket.on('connect', () => socket.emit('resume', { run: null, seq: 0 }));
        socket.on('connect_error', reject);
        socket.on('events', (batch: unknown) => resolve(EventBatch.parse(batch).events));
      });
    } finally {
      socket.close();
    }
  }

  /** The leader of the highest term if a majority of the voters follows it, otherwise null. */
  async leader(): Promise<string | null> {
    if (this.#urls.size === 0) await this.processes().catch(() => []);
    const answers = await Promise.all([...this.#urls.keys()].map((id) => this.status(id)));
    const statuses = answers.filter((status) => status !== null);
    const term = Math.max(0, ...statuses.map((status) => status.term));
    const leader = statuses.find((status) => status.role === 'leader' && status.term === term);
    if (leader === undefined) return null;
    const followers = statuses.filter(
      (status) => status.term === term && status.leader?.id === leader.id,
    );
    const voters = leader.members.filter(({ role }) => role === 'voter').length;
    return followers.length > voters / 2 && voters >= 3 ? leader.id : null;
  }

  /** Transfers leadership without using the dashboard. Returns the new leader. */
  async transfer(): Promise<string> {
    const before = (await this.leader()) ?? '';
    await this.request(before, 'POST', '/leadership/transfer');
    return this.until(`another leader than ${before}`, async () => {
      const after = await this.leader();
      return after !== before && after;
    });
  }

  /** Waits for a condition, and fails at once if the supervisor ends. */
  readonly until: Program['until'] = (what, condition) => this.#process.until(what, condition);

  async get(id: string, key: string): Promise<string | null> {
    const url = await this.urlOf(id);
    const response = await fetch(`${url}/kv/${encodeURIComponent(key)}`);
    return response.status === 404 ? null : response.text();
  }

  async set(id: string, key: string, value: string): Promise<Response> {
    const url = await this.urlOf(id);
    return fetch(`${url}/kv/${encodeURIComponent(key)}`, { method: 'PUT', body: value });
  }

  #spawn(args: readonly string[]): Program {
    return Program.node([supervisor, ...args], {
      env: {
        RAFT_ELECTION_MS: electionMs,
        QUORATE_ALLOWED_HOSTS: hostName,
        ...process.env,
        ...this.env,
      },
    });
  }
}
