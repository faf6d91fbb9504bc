import { type AccessRole, isWithin } from '@quorate/contract';
import type { Access } from '../state/access.svelte.js';
import type { Cluster } from '../state/cluster.svelte.js';
import type { Playhead } from '../state/playhead.svelte.js';
import { type Action, changesCluster } from './action.js';

interface Dependencies {
  readonly access: Access;
  readonly cluster: Cluster;
  readonly playhead: Playhead;
}

/** All actions that exist now. */
export class Actions {
  readonly all: readonly Action[];

  /** @param list called again whenever something that it reads has changed */
  constructor(
    private readonly deps: Dependencies,
    list: () => readonly Action[],
  ) {
    this.all = $derived(list().map((action) => this.#restricted(action)));
  }

  /** The actions on one node. */
  of(node: string): Action[] {
    return this.all.filter((action) => action.node === node);
  }

  find(id: string): Action | null {
    return this.all.find((action) => action.id === id) ?? null;
  }

  /**
   * Why the user cannot make a change that needs this role now, as a sentence; null if they can.
   * @param key the key or prefix that it writes
   */
  whyNot(
    needed: AccessRole,
    { inPast, key }: { inPast?: boolean | undefined; key?: string | undefined } = {},
  ): string | null {
    const { access, cluster, playhead } = this.deps;
    if (cluster.recording) {
      return 'The page shows a recording. Go back to the live cluster to do this.';
    }
    if (!access.allows(needed)) return `This needs a token with the role ${needed}.`;
    const prefixes = access.scope?.write;
    if (prefixes && key !== undefined && !isWithin(prefixes, key)) {
      return `Your token writes only under ${prefixes.join(', ')}`;
    }
    return playhead.isLive || inPast
      ? null
      : 'The page shows the past. Go back to live to do this.';
  }

  #restricted(action: Action): Action {
    if (!changesCluster(action)) return action;
    const reason = this.whyNot(action.group === 'data' ? 'writer' : 'operator', {
      inPast: action.inPast,
    });
    return reason === null ? action : { ...action, unavailable: reason };
  }
}
