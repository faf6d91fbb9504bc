import type { WriteQuery } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import {
  ownersFeature,
  refusal,
  type KvCommand,
  type KvStateMachine,
  type Lease,
  type Leases,
} from '@quorate/kv';
import type { RaftNode } from '@quorate/raft';
import { sha256 } from '@quorate/raft/internals';
import { mayWrite, outsideScope, type Principal } from './principal.js';
import { refusalError } from './refusals.js';
import type { RequestContext } from './request-context.js';
import type { WriteOptions } from './request-options.js';

/**
 * Keeps a scoped token to the leases and sessions of its name.
 *
 * The id of a lease or session is the index of its entry, and its owner never changes. So a node that has applied this
 * index can decide before it proposes: what it does not find has ended for good, and the state machine answers as it
 * does for everyone. A later index is refused, because another name may get it before the proposal is applied.
 */
export class Owners {
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'features' | 'findSession' | 'marks' | 'read'>,
    private readonly machine: KvStateMachine,
  ) {}

  /**
   * The owner of a new lease or session.
   * @throws RaftError `older-member` for a scoped token, which could not use one without an owner
   */
  async ofNew({ caller }: RequestContext, { forward }: WriteQuery): Promise<string | undefined> {
    const { features } = this.node;
    if (caller?.scope) await features.require(ownersFeature, { forward });
    return features.has(ownersFeature) ? caller?.owner : undefined;
  }

  /** @throws HttpError if the command or its session belongs to another name, or still could */
  async checkWrite(
    caller: Principal,
    command: KvCommand,
    { forward, session }: WriteOptions,
  ): Promise<void> {
    const leases = leasesOf(command);
    const token = command.type === 'set-lock-value' ? command.token : 0;
    const applied = await this.#reach(Math.max(session?.id ?? 0, token, ...leases), forward);
    if (session !== undefined && !this.#isOwnOrEnded(session.id, applied, caller)) {
      // With this code, a client whose token has got a scope meanwhile opens a new session.
      const message = `Your token's name has no session ${session.id}. Nothing was changed. Open a new one.`;
      throw new HttpError(409, errorBody('session-expired', message));
    }
    const { store } = this.machine;
    if (command.type === 'set-lock-value') {
      if (token > applied) throw refusalError(refusal('lock-lost', command.name));
      const holder = this.machine.holderOf(command.name);
      if (holder?.token === token) leases.push(holder.lease);
    }
    for (const id of leases) {
      if (id > applied) throw refusalError(refusal('lease-not-found', id));
      const lease = store.leases.get(id);
      if (lease === undefined) continue;
      if (command.type === 'acquire' && !mayUse(lease, caller)) {
        // With this code, a client whose token has got a scope or another name meanwhile takes a new lease.
        const message = `Your token's name has no lease ${id}. Nothing was changed. Get a new one.`;
        throw new HttpError(404, errorBody('lease-not-found', message));
      }
      checkOwner(lease, caller);
      if (command.type === 'renew-lease' || command.type === 'revoke-lease') {
        this.#checkContents(id, caller);
      }
    }
  }

  /** @throws HttpError 403 */
  async checkClose({ caller }: RequestContext, id: number, { forward }: WriteQuery): Promise<void> {
    if (!caller?.scope || this.#isOwnOrEnded(id, await this.#reach(id, forward), caller)) return;
    throw outsideScope(
      `A scoped token can only close sessions that belong to its name, not ${id}.`,
    );
  }

  /** Otherwise a token that was narrowed could keep a lock that another team needs, or remove that team's keys. */
  #checkContents(id: number, caller: Principal | undefined): void {
    const { leases, locks } = this.machine.store;
    const names = [...leases.unorderedKeysOf(id), ...locks.requestsOf(id).map(({ name }) => name)];
    if (names.every((name) => mayWrite(caller, name))) return;
    throw outsideScope(
      `The lease ${id} has a key or lock that your token may not write. So your token can only let it expire.`,
    );
  }

  #isOwnOrEnded(id: number, applied: number, caller: Principal | undefined): boolean {
    const session = this.node.findSession(id);
    return session === undefined ? id <= applied : mayUse(session, caller);
  }

  /** Returns the applied index. If that is below `index`, no such entry was committed before this call. */
  async #reach(index: number, forward: boolean): Promise<number> {
    const applied = () => this.node.marks.applied;
    if (index <= applied()) return applied();
    return this.node.read(applied, { forward, consistency: 'linearizable' });
  }
}

function mayUse({ owner }: Pick<Lease, 'owner'>, caller: Principal | undefined): boolean {
  return !caller?.scope || owner === caller.owner;
}

/** The leases after an id for which `mayUse` holds, in the order of their ids. */
export function usableLeases(
  leases: Leases,
  caller: Principal | undefined,
  after: number,
): Iterable<Lease> {
  return caller?.scope ? leases.ownedAfter(caller.owner, after) : leases.after(after);
}

/** @throws HttpError 403 */
export function checkOwner(lease: Lease, caller: Principal | undefined): void {
  if (mayUse(lease, caller)) return;
  throw outsideScope(
    `A scoped token can only use leases that belong to its name, not ${lease.id}.`,
  );
}

/**
 * The idempotency key of a scoped token, in the table that all callers share. Each key is hashed with the name, so the
 * token cannot choose the key of another caller. This must never change, or a retry across an upgrade would be applied
 * twice.
 */
export function ownKey(key: string, { owner }: Principal): string {
  return `\x01${sha256(Buffer.from(JSON.stringify([owner, key]))).toString('base64')}`;
}

/** The leases that a command names, also in both branches of a transaction. */
function leasesOf(command: KvCommand): number[] {
  const parts = command.type === 'txn' ? [...command.success, ...command.failure] : [command];
  return parts.flatMap((part) => ('lease' in part ? (part.lease ?? []) : []));
}
