import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Program } from '../../../tools/test-kit/index.mjs';
import type { MemberRequest, MemberResponse } from '../children/protocol.js';
import { startChild } from './child.js';

/** Makes members run typed state. */
export interface TypedSetup {
  readonly items: number;
  /** A built checkout whose library they use. Default: this one. */
  readonly checkout?: string;
}

/** A process that runs one member with the library, or an embedded node, and makes its own calls. */
export class Member {
  address = '';

  private constructor(readonly program: Program) {}

  static start(id: string, dir: string, typed?: TypedSetup): Promise<Member> {
    const { items = 0, checkout } = typed ?? {};
    const env = {
      MEMBER_ID: id,
      MEMBER_DIR: join(dir, id),
      MEMBER_ITEMS: String(items),
      ...(checkout !== undefined && {
        MEMBER_LIBRARY: pathToFileURL(join(checkout, 'libs/raft/dist/index.js')).href,
      }),
    };
    return Member.run('member.js', id, env);
  }

  /** @param script in the folder `children` */
  static async run(script: string, id: string, env: Record<string, string>): Promise<Member> {
    const path = fileURLToPath(new URL(`../children/${script}`, import.meta.url));
    const member = new Member(
      startChild(id, process.execPath, [path], { ...env, NODE_ENV: 'production' }, true),
    );
    const opened = await member.nextResponse();
    if (opened.type === 'open') member.address = opened.address;
    return member;
  }

  /** Sends a request and waits for the response. Throws when that has another type than `type`. */
  async request<Type extends MemberResponse['type']>(
    request: MemberRequest,
    type: Type,
  ): Promise<Extract<MemberResponse, { type: Type }>> {
    const answer = this.nextResponse();
    this.program.child.send(request);
    const response = await answer;
    if (response.type === type) return response as Extract<MemberResponse, { type: Type }>;
    throw this.program.failure(`expected the answer '${type}', got ${JSON.stringify(response)}`);
  }

  async end(): Promise<void> {
    await this.program.end('SIGKILL');
  }

  private async nextResponse(): Promise<MemberResponse> {
    const process = this.program.child;
    const settled = new AbortController();
    const { signal } = settled;
    const exited = once(process, 'exit', { signal }).then(() => {
      throw this.program.failure('ended without an answer');
    });
    try {
      const message = await Promise.race([once(process, 'message', { signal }), exited]);
      return message[0] as MemberResponse;
    } finally {
      exited.catch(() => undefined);
      settled.abort();
    }
  }
}

/** Starts a cluster of such processes. The first member is the leader. */
export async function startMembers(parent: string, count: number, typed?: TypedSetup) {
  const dir = await mkdtemp(join(parent, 'members-'));
  const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].slice(0, count);
  const members = await Promise.all(ids.map((id) => Member.start(id, dir, typed)));
  const [leader, ...others] = members;
  if (leader === undefined) throw new Error('a cluster needs a member');
  await leader.request({ type: 'bootstrap' }, 'done');
  for (const [at, { address }] of others.entries()) {
    await leader.request({ type: 'add', id: ids[at + 1] ?? '', address }, 'done');
  }
  return {
    leader,
    members,
    dir,
    async stop(): Promise<void> {
      await Promise.all(members.map((member) => member.end()));
      await rm(dir, { recursive: true, force: true });
    },
  };
}
