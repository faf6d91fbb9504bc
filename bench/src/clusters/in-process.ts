import { once } from 'node:events';
import { mkdtemp } from 'node:fs/promises';
import { connect } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { freePorts, type Program, until } from '@quorate/test-kit';
import type { Answer, Calls } from '../children/answer-calls.js';
import type { EmbeddedCalls } from '../children/embedded.js';
import type { FloorCalls } from '../children/floor.js';
import type { LibraryCalls } from '../children/member.js';
import { type Load, measureCalls, type Outcome } from '../load/load.js';
import { Cluster, type Member, nodes, startChild } from './cluster.js';

const ids = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);

/** A process that runs one member, and makes its own calls. */
export class CallingMember<C extends Calls> {
  address = '';

  private constructor(
    readonly id: string,
    readonly program: Program,
  ) {}

  /** @param script in the folder `children` */
  static async start<C extends Calls>(script: string, id: string, env: Record<string, string>) {
    const path = fileURLToPath(new URL(`../children/${script}`, import.meta.url));
    const program = startChild(
      id,
      process.execPath,
      [path],
      { ...env, NODE_ENV: 'production' },
      true,
    );
    const member = new CallingMember<C>(id, program);
    member.address = String(await member.#nextResult());
    return member;
  }

  /** Runs one of the script's functions in the member's process. */
  call<Name extends keyof C>(name: Name, ...argument: Parameters<C[Name]>): ReturnType<C[Name]> {
    const result = this.#nextResult();
    this.program.child.send([name, ...argument]);
    return result as ReturnType<C[Name]>;
  }

  async #nextResult(): Promise<unknown> {
    const process = this.program.child;
    const settled = new AbortController();
    const { signal } = settled;
    const exited = once(process, 'exit', { signal }).then(() => {
      throw this.program.failure('ended without an answer');
    });
    try {
      const [answer] = (await Promise.race([once(process, 'message', { signal }), exited])) as [
        Answer,
      ];
      if ('error' in answer) throw this.program.failure(answer.error);
      return answer.result;
    } finally {
      exited.catch(() => undefined);
      settled.abort();
    }
  }
}

interface Caller extends Member {
  call(name: 'leads' | 'write'): Promise<unknown>;
}

/** A cluster whose callers run in the process of the leader. */
abstract class CallingCluster<M extends Caller> extends Cluster<M> {
  leader(): Promise<M> {
    return until('a leader', async () => {
      for (const member of this.running) {
        if (await member.call('leads')) return member;
      }
      return null;
    });
  }

  async writeOnce(): Promise<void> {
    await (await this.leader()).call('write');
  }
}

/** Applications that each embed a whole node. */
export class EmbeddedCluster extends CallingCluster<CallingMember<EmbeddedCalls>> {
  readonly name = 'embedded';

  /** @param checkout the built package of another version, which the applications embed */
  static async start(parent: string, checkout?: string): Promise<EmbeddedCluster> {
    const dir = await mkdtemp(join(parent, 'embedded-'));
    const first = await freePorts(nodes);
    const list = ids.map((id, at) => `${id}=127.0.0.1:${first + at}`).join(',');
    const members = ids.map((id) =>
      CallingMember.start<EmbeddedCalls>('embedded.js', id, {
        RAFT_NODE_ID: id,
        RAFT_VOLUME_DIR: join(dir, id),
        RAFT_INITIAL_MEMBERS: list,
        ...(checkout !== undefined && { OTHER_VERSION: checkout }),
      }),
    );
    const cluster = new EmbeddedCluster(dir, await Promise.all(members));
    cluster.checkout = checkout;
    return cluster;
  }
}

/** Processes that only send, sync and acknowledge each write. The first member is the leader. */
export class FloorCluster extends CallingCluster<CallingMember<FloorCalls>> {
  readonly name = 'floor';

  static async start(parent: string): Promise<FloorCluster> {
    const dir = await mkdtemp(join(parent, 'floor-'));
    const members = await Promise.all(
      ids.map((id) => CallingMember.start<FloorCalls>('floor.js', id, { CLUSTER_DIR: dir })),
    );
    const followerPorts = members.slice(1).map(({ address }) => address);
    await members[0]?.call('lead', followerPorts);
    return new FloorCluster(dir, members);
  }

  /** Writes from this process, like the clients of the other systems. For one caller at a time. */
  async clientLoad(load: Load): Promise<Outcome> {
    const port = Number((await this.leader()).address);
    const socket = connect({ port, host: '127.0.0.1', noDelay: true });
    let onResponse = (): void => undefined;
    socket.on('data', () => onResponse());
    const set = (_key: string, text: string) =>
      new Promise<void>((resolve) => {
        onResponse = resolve;
        socket.write(text);
      });
    const client = { set, get: () => Promise.resolve(null) };
    return measureCalls(client, load).finally(() => socket.end());
  }
}

interface LibrarySetup {
  /** The number of members. Default: as in all other clusters. */
  readonly size?: number;
  /** With items, the members run typed state of this size. */
  readonly items?: number;
  /** A built checkout whose library the members use. Default: this checkout. */
  readonly checkout?: string;
}

/** Members that use only the library. The first member is the leader after the start. */
export class LibraryCluster extends CallingCluster<CallingMember<LibraryCalls>> {
  readonly name = 'library';

  static async start(parent: string, setup: LibrarySetup = {}): Promise<LibraryCluster> {
    const dir = await mkdtemp(join(parent, 'library-'));
    const starting = ids.slice(0, setup.size).map((id) => startLibraryMember(dir, id, setup));
    const members = await Promise.all(starting);
    const [founder, ...others] = members;
    await founder?.call('bootstrap');
    for (const { id, address } of others) await founder?.call('addVoter', { id, address });
    return new LibraryCluster(dir, members);
  }
}

export function startLibraryMember(
  dir: string,
  id: string,
  { items = 0, checkout }: LibrarySetup = {},
): Promise<CallingMember<LibraryCalls>> {
  return CallingMember.start<LibraryCalls>('member.js', id, {
    MEMBER_ID: id,
    MEMBER_DIR: join(dir, id),
    MEMBER_ITEMS: String(items),
    ...(checkout !== undefined && {
      MEMBER_LIBRARY: pathToFileURL(join(checkout, 'built/raft.js')).href,
    }),
  });
}
