import { randomUUID } from '../../platform.js';
import { FifoMap } from './fifo-map.js';
import { fingerprintOf } from './kept-result.js';
import type { SessionRules } from './session-rules.js';

/** A member without this feature would skip a claim, so claims wait for it. */
export const onceFeature = 'once';

export interface Claim {
  readonly key: string;
  /** A random number of the call that came first. That call also wins when it is sent again. */
  readonly claimant: number;
  /** Cluster time in milliseconds. */
  readonly since: number;
}

export function newClaimant(): number {
  return fingerprintOf(Buffer.from(randomUUID()));
}

/** The keys of `once` and of runs, oldest first. They are apart from idempotency keys, which could push them out. */
export class OnceClaims {
  private readonly byKey: FifoMap<string, Claim>;

  constructor(claims: readonly Claim[] = []) {
    this.byKey = new FifoMap(claims.map((claim) => [claim.key, claim]));
  }

  get size(): number {
    return this.byKey.size;
  }

  /** undefined if the key is free. */
  claimantOf(key: string): number | undefined {
    return this.byKey.get(key)?.claimant;
  }

  /** Returns whether the key belongs to this claimant. */
  add(claim: Claim): boolean {
    if (!this.byKey.has(claim.key)) this.byKey.set(claim.key, claim);
    return this.claimantOf(claim.key) === claim.claimant;
  }

  forget(clusterTime: number, { maxKeys, keyTtlMs }: SessionRules): void {
    for (const [key, { since }] of this.byKey.oldest()) {
      if (this.size <= maxKeys && clusterTime - since < keyTtlMs) return;
      this.byKey.delete(key);
    }
  }

  all(): readonly Claim[] {
    return [...this.byKey.values()];
  }
}
