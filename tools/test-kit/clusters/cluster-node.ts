import { writeFile } from 'node:fs/promises';
import { NodeStatus } from '@quorate/contract';
import { success } from './http-assertions.js';

export interface NodeLocation {
  readonly id: string;
  readonly httpPort: number;
  readonly raftPort: number;
  readonly volumeDir: string;
}

/**
 * Election timeouts that no pause of a busy machine reaches, so the leader does not change during a test. A leader that
 * stops is still replaced at once, because its connections close.
 */
const steadyElections = '5000-10000';

/** The default timeouts, for tests that wait until a node misses its leader. */
export const quickElections = { RAFT_ELECTION_MS: '500-1000' };

/** A node under test. The tests use it over HTTP, whether it runs in this process or in its own. */
export abstract class ClusterNode implements NodeLocation, AsyncDisposable {
  readonly id: string;
  readonly httpPort: number;
  readonly raftPort: number;
  readonly volumeDir: string;
  readonly url: string;

  constructor(
    location: NodeLocation,
    private readonly env: NodeJS.ProcessEnv = {},
  ) {
    this.id = location.id;
    this.httpPort = location.httpPort;
    this.raftPort = location.raftPort;
    this.volumeDir = location.volumeDir;
    this.url = `http://127.0.0.1:${location.httpPort}`;
  }

  /** Resolves once the node answers. Rejects with the reason if it cannot start. */
  abstract start(env?: NodeJS.ProcessEnv): Promise<void>;

  /** Ends the node if it runs. A process is killed; a node in this process stops like after SIGTERM. */
  abstract stop(): Promise<void>;

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** The log lines since the last start. */
  abstract get output(): string;

  /** The environment variables that configure the node. */
  environment(more: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv {
    return {
      RAFT_NODE_ID: this.id,
      HTTP_SERVER_PORT: String(this.httpPort),
      RAFT_SERVER_PORT: String(this.raftPort),
      RAFT_VOLUME_DIR: this.volumeDir,
      LOG_FORMAT: 'pretty',
      RAFT_ELECTION_MS: steadyElections,
      ...this.env,
      ...more,
    };
  }

  fetch(path: string, init?: RequestInit): Promise<Response> {
    return fetch(`${this.url}${path}`, init);
  }

  async status(): Promise<NodeStatus> {
    const response = await this.fetch('/status');
    return NodeStatus.parse(await response.json());
  }

  /** Drops all messages between this node and these peers until its faults are healed. Needs QUORATE_CHAOS. */
  async cutOff(peers: readonly ClusterNode[]): Promise<void> {
    const fault = { direction: 'both', effect: { type: 'cut' }, owner: 'test', ttlMs: 600_000 };
    const headers = { 'content-type': 'application/json' };
    for (const peer of peers.map(({ id }) => id).filter((id) => id !== this.id)) {
      const body = JSON.stringify({ peer, ...fault });
      await success(this.fetch('/faults', { method: 'POST', headers, body }));
    }
  }

  /** Saves a backup beside the volume, and returns its path. */
  async saveBackup(): Promise<string> {
    const file = `${this.volumeDir}.backup`;
    await writeFile(file, new Uint8Array(await (await this.fetch('/backup')).arrayBuffer()));
    return file;
  }
}
