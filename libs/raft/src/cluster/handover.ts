import { voters } from '../core/configuration.js';
import type { RaftCore } from '../core/raft-core.js';
import type { Caller } from '../driver/calls/caller.js';
import type { Peers } from './peers.js';

/** Transfers the leadership before a leader closes, if another voter is connected. */
export class Handover {
  /** Aborted when the last connection to another voter closes. */
  private readonly alone = new AbortController();

  constructor(
    private readonly core: Pick<RaftCore, 'role' | 'configuration'>,
    private readonly peers: Pick<Peers, 'isConnected'>,
    private readonly caller: Pick<Caller<never>, 'begin' | 'order'>,
  ) {}

  /** Resolves when another node leads, or when the transfer has failed. */
  async run(timeoutMs: number): Promise<void> {
    if (!this.isPossible()) return;
    const { signal } = this.alone;
    try {
      const terms = this.caller.begin({ timeoutMs, signal, forward: false });
      await this.caller.order({ type: 'transfer-leadership', to: null }, terms);
    } catch {
      // An event reports the failure. The other nodes soon miss their leader, and elect one.
    }
  }

  /** Call this when a connection has closed. */
  look(): void {
    if (!this.isPossible()) this.alone.abort();
  }

  private isPossible(): boolean {
    const { core, peers } = this;
    const others = voters(core.configuration).filter(({ id }) => peers.isConnected(id));
    return core.role === 'leader' && others.length > 0;
  }
}
