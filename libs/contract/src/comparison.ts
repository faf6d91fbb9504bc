import { isSameNode } from './member-identity.js';
import type { Member } from './node.js';
import type { StateHash } from './state-hash.js';

/** A member, with the two calls that a comparison makes at that node. */
export interface ComparedMember extends Pick<Member, 'id' | 'incarnation'> {
  appliedIndex(): Promise<number>;
  hashAt(index: number): Promise<StateHash>;
}

/** The hash of a member's state, or the reason why that member was not compared. */
export type MemberHash = { readonly id: string } & (
  | { readonly hash: string }
  | { readonly error: string }
);

export interface Comparison {
  /** `inconclusive` if no difference was found, but a member was not compared. */
  readonly verdict: 'equal' | 'different' | 'inconclusive';
  /** The log index after which the states were hashed. */
  readonly index: number;
  readonly members: readonly MemberHash[];
}

/** How long the load is measured before an attempt. The pause doubles up to the longest. */
const measureMs = { first: 100, longest: 1600 };
/** These attempts pause for about five seconds in all, so that a small snapshot can end. */
const usualAttempts = 6;

const misses: Record<NonNullable<StateHash['miss']>, string> = {
  passed: 'It had passed the index before the request arrived. Try again.',
  behind: 'It did not reach the index in time. Try again when it has caught up.',
  busy: 'It was busy with a snapshot or another comparison. Try again later.',
};

/**
 * Compares the states of all members at one log index. No log entry marks that index, so it is
 * chosen ahead of all members, as far as they have advanced during a short pause. The attempt is
 * repeated if a member misses the index. The result is the attempt that compared the most members.
 * @param mayRetry is asked after each attempt in which a member was behind or busy
 */
export async function compareReplicas(
  members: readonly ComparedMember[],
  sleep: (ms: number) => Promise<void>,
  mayRetry = (attempts: number) => attempts < usualAttempts,
): Promise<Comparison> {
  const errors = new Map<string, string>();
  /** A member whose call has failed gets no further call, because each one could time out. */
  const askAll = async <T>(call: (member: ComparedMember) => Promise<T>) => {
    const responses = new Map<string, T>();
    const asking = members.filter(({ id }) => !errors.has(id));
    await Promise.all(
      asking.map((member) =>
        call(member).then(
          (response) => responses.set(member.id, response),
          (error: unknown) =>
            errors.set(member.id, error instanceof Error ? error.message : String(error)),
        ),
      ),
    );
    return responses;
  };
  const appliedIndexes = async () => [...(await askAll((one) => one.appliedIndex())).values()];

  let best = { index: 0, responses: new Map<string, StateHash>(), hashes: [] as string[] };
  for (let attempts = 0; attempts === 0 || mayRetry(attempts); attempts++) {
    const before = Math.max(1, ...(await appliedIndexes()));
    await sleep(Math.min(measureMs.first * 2 ** attempts, measureMs.longest));
    const applied = await appliedIndexes();
    // A hash can pause a member's writes, so a long wait for a replay requests none.
    if (attempts >= usualAttempts && applied.some((index) => index < before)) continue;
    const now = Math.max(1, ...applied);
    const index = now + Math.max(0, now - before);
    const responses = await askAll((member) => ownHashAt(member, index));
    const hashes = [...responses.values()].flatMap(({ hash }) => hash ?? []);
    if (hashes.length >= best.hashes.length) best = { index, responses, hashes };
    if (hashes.length === responses.size) break;
  }

  const resultOf = ({ id }: ComparedMember): MemberHash => {
    const { hash, miss } = best.responses.get(id) ?? {};
    return hash ? { id, hash } : { id, error: errors.get(id) ?? misses[miss ?? 'behind'] };
  };
  const verdict = verdictOn(best.hashes, members.length);
  return { verdict, index: best.index, members: members.map(resultOf) };
}

/** Behind a load balancer, one node could otherwise be compared with itself. */
async function ownHashAt(member: ComparedMember, index: number): Promise<StateHash> {
  const response = await member.hashAt(index);
  if (isSameNode(response, member)) return response;
  const cause =
    response.id === member.id
      ? 'A node with another volume responded at its URL. If its volume was emptied, add it again. Otherwise use'
      : `${response.id} responded at its URL. Use`;
  throw new Error(`${cause} a URL that leads only to this member.`);
}

function verdictOn(hashes: readonly string[], members: number): Comparison['verdict'] {
  const states = new Set(hashes).size;
  if (states > 1) return 'different';
  return states === 1 && hashes.length === members ? 'equal' : 'inconclusive';
}

/** The verdict in words, which name the members that share each state. */
export function comparisonSummary({ verdict, index, members }: Comparison): string {
  const hashed = members.filter((member) => 'hash' in member);
  const groups = [...Map.groupBy(hashed, ({ hash }) => hash).values()]
    .toSorted((one, other) => other.length - one.length)
    .map((group) => group.map(({ id }) => id).join(', '));
  if (verdict === 'inconclusive') {
    const agreement = hashed.length > 1 ? ` At index ${index}, ${groups.join()} agree.` : '';
    return `Not all members could be compared.${agreement}`;
  }
  if (verdict === 'equal') return `The state at index ${index} is equal on ${groups.join()}.`;
  return `The replicas differ at index ${index}: one state on ${groups.join('; another on ')}.`;
}

/** What to check after a difference, before the replicas are repaired. */
export function differenceAdvice(hasStore: boolean): string[] {
  if (hasStore) {
    return [
      'Check that RAFT_SKIP_COMMANDS was the same on all members. Otherwise keep a copy of each volume, and report a bug.',
    ];
  }
  return [
    'Check that `apply` uses no clock, random number or I/O, and that no release has changed what an existing command does. Fix that, restart one member at a time, and compare again.',
    'If equal states can have different snapshots, implement `raftExtensions.canonicalState` instead, and compare again.',
  ];
}
