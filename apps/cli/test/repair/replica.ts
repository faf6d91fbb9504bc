import { join } from 'node:path';
import { NodeStatus } from '@quorate/contract';
import { eventually, Program } from '@quorate/test-kit';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { expect } from 'vitest';
import { paste } from '../advice.js';
import type { Host } from './hosts.js';

/** What the replicas of one test share. */
export interface Site {
  readonly host: Host;
  readonly project: string;
  /** The working directory, which holds the default volumes. */
  readonly cwd: string;
  readonly programs: Program[];
}

/** One process of a host, on its default volume. It uses three ports from `port` on. */
export class Replica {
  readonly address: string;
  readonly url: string;
  readonly applicationUrl: string;
  readonly volume: string;
  /** The variables of the next start, and of the next command. */
  variables: NodeJS.ProcessEnv;
  program!: Program;

  constructor(
    private readonly site: Site,
    readonly id: string,
    readonly port: number,
  ) {
    this.address = `127.0.0.1:${port}`;
    this.url = `http://127.0.0.1:${port + 1}`;
    this.applicationUrl = `http://127.0.0.1:${port + 2}`;
    this.volume = join(site.cwd, site.host.folder, id);
    this.variables = {
      RAFT_NODE_ID: id,
      RAFT_SERVER_PORT: String(port),
      HTTP_SERVER_PORT: String(port + 1),
      PORT: String(port + 2),
      LOG_FORMAT: 'pretty',
    };
  }

  start(more: NodeJS.ProcessEnv = {}): Program {
    const { host, project, cwd, programs } = this.site;
    const env = {
      PATH: process.env.PATH,
      NODE_COMPILE_CACHE: join(project, 'cache'),
      ...this.variables,
      ...more,
    };
    this.program = Program.node(host.program(project), { name: this.id, cwd, env });
    programs.push(this.program);
    return this.program;
  }

  /** Returns the output of a start that fails, or of a process that stops by itself. */
  async failedStart(): Promise<string> {
    expect((await this.start().exit).code).toBe(1);
    return this.program.output;
  }

  async kill(): Promise<void> {
    await this.program.end('SIGKILL');
  }

  /** Runs a command of the manual where this replica runs, with its variables. */
  shell(command: string): Promise<string> {
    return paste(`{ ${command}; } 2>&1`, this.site.cwd, {
      ...this.variables,
      QUORATE_URL: this.url,
    });
  }

  async empty(): Promise<void> {
    await this.shell(`find ${this.volume}/ -mindepth 1 -delete`);
  }

  async status(): Promise<NodeStatus> {
    return NodeStatus.parse(await success(fetch(`${this.url}/status`)));
  }

  async snapshot(): Promise<void> {
    await success(fetch(`${this.url}/snapshot`, { method: 'POST' }));
  }

  async ready(): Promise<void> {
    await this.#eventually(() => success(fetch(`${this.url}/health/ready`)));
  }

  /** Waits until `/health/ready` gives this reason, and returns its whole text. */
  unready(reason: string | RegExp): Promise<string> {
    return this.#eventually(async () => {
      const response = await fetch(`${this.url}/health/ready`);
      const { message } = (await response.json()) as { message: string };
      expect(message).toMatch(reason);
      return message;
    });
  }

  async write(key: string, value: string): Promise<void> {
    await this.#eventually(() => success(this.site.host.write(this, key, value)));
  }

  async has(key: string, value: string): Promise<void> {
    await this.#eventually(async () => expect(await this.site.host.read(this, key)).toBe(value));
  }

  /** A failure shows the replica's log. */
  async #eventually<T>(attempt: () => Promise<T>): Promise<T> {
    try {
      return await eventually(attempt);
    } catch (error) {
      throw this.program.failure(String(error));
    }
  }
}
