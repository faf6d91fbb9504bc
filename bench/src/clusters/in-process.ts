import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts, until } from '../../../tools/test-kit/index.mjs';
import { type Cluster, nodes } from './cluster.js';
import { Member, startMembers } from './members.js';
import { Processes } from './processes.js';

/** A cluster whose callers run in the process of its leader. */
export class InProcessCluster<Name extends string> extends Processes<Member> implements Cluster {
  private constructor(
    readonly name: Name,
    dir: string,
    members: Member[],
  ) {
    super(dir, members);
  }

  /** Members that use only the library. */
  static async library(parent: string): Promise<InProcessCluster<'library'>> {
    const { dir, members } = await startMembers(parent, nodes);
    return new InProcessCluster('library', dir, members);
  }

  /** Applications that each embed a whole node. */
  static async embedded(parent: string): Promise<InProcessCluster<'embedded'>> {
    const dir = await mkdtemp(join(parent, 'embedded-'));
    const first = await freePorts(nodes);
    const ids = Array.from({ length: nodes }, (_, at) => `n${at + 1}`);
    const list = ids.map((id, at) => `${id}=127.0.0.1:${first + at}`).join(',');
    const members = ids.map((id) =>
      Member.run('embedded.js', id, {
        RAFT_NODE_ID: id,
        RAFT_VOLUME_DIR: join(dir, id),
        RAFT_INITIAL_MEMBERS: list,
      }),
    );
    return new InProcessCluster('embedded', dir, await Promise.all(members));
  }

  leader(): Promise<Member> {
    return until('a leader', async () => {
      for (const member of this.running) {
        if ((await member.request({ type: 'role' }, 'role')).leads) return member;
      }
      return null;
    });
  }

  async writeOnce(): Promise<void> {
    await (await this.leader()).request({ type: 'write' }, 'done');
  }
}
