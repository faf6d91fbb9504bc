import { z } from 'zod';
import { Member, type NodeEvent, Role } from './node.js';
import { Index as index, Term as term } from './numbers.js';
import { faultFields } from './requests.js';

// Causes and reasons are any text, because a later version of a node can add some.
const text = z.string();
const [id, peer, reason, error] = [text, text, text, text];
const flag = z.boolean();
const count = z.number().int();
const ms = z.number();
const settings = z.record(text, z.unknown());
/** `refusal` is null for a granted vote. */
const vote = { term, preVote: flag, refusal: text.nullable() };
const members = z.array(Member.pick({ id: true, role: true })).readonly();
const configuration = z.object({ index, members, outgoing: members.nullable() });

/** The fields of each type of event. A field that is added to a type must be optional, because old recordings lack it. */
export const eventFields = {
  // Elections
  'role-changed': { role: Role, term },
  'leader-changed': { leader: id.nullable(), term },
  'election-timeout': { term, lastLeader: id.nullable(), cause: text },
  'election-started': { term, preVote: flag, votesNeeded: count },
  'vote-received': { from: id, ...vote, tally: count, votesNeeded: count },
  'vote-cast': { candidate: id, ...vote },
  'election-won': { term, tally: count },
  'stepped-down': { term, reason },
  'transfer-started': { to: id },
  'transfer-ended': { to: id, succeeded: flag },

  // Replication
  'replication-started': { peer, next: index },
  'replication-stopped': { peer },
  'replication-stalled': { peers: z.array(id).readonly() },
  'append-rejected': { peer, next: index },
  'progress-changed': { peer, state: text, next: index },
  'log-truncated': { from: index, to: index, term },
  'log-compacted': { upTo: index },
  'log-read-failed': { peer, index, error },

  // Snapshots
  'snapshot-taken': { index, term, bytes: count, durationMs: ms },
  'snapshot-sending': { peer, index, bytes: count },
  'snapshot-sent': { peer, index },
  'snapshot-receiving': { peer, index, bytes: count },
  'snapshot-installed': { index, term },
  'snapshot-restored': { index },
  'snapshot-failed': { attempt: text, error },

  // Members
  'configuration-changed': { configuration, committed: flag },
  'features-enabled': { features: z.array(text).readonly() },
  removed: { index },
  founding: { clusterId: id, members: z.array(id).readonly() },
  'founding-failed': { error },
  'founding-waits': { why: text, message: text },
  'founded-twice': { clusterId: id, message: text.optional() },
  'second-cluster-gone': {},
  'stranger-refused': { peer, clusterId: id, message: text },
  'rolled-back': { peer, term, index, lastIndex: index },
  'rollback-repaired': { index },
  'peer-rolled-back': { peer },
  adopted: { clusterId: id },
  'adoption-failed': { clusterId: id, error },
  'taking-back': { peer },
  'not-taken-back': { peer, reason },
  'refused-as-copy': { peer, reason },
  'identity-mismatch': { peer, incarnation: id },
  'address-differs': { recorded: text, own: text },
  'address-recorded': { peer, before: text, address: text },
  'autopilot-removed': { peer, silentMs: ms },
  'autopilot-would-remove': { peer, silentMs: ms },
  'autopilot-failed': { peer, error },

  // Connections
  'peer-connected': { peer },
  'peer-disconnected': { peer, error: error.nullable() },
  'peer-lost': { peer, reason },
  'connection-refused': { remote: text, reason },
  'slow-lookup': { host: text },
  'bad-message': { peer, reason },
  'fault-injected': { ...faultFields, id },
  'fault-healed': { ...faultFields, id, why: text },

  // The disk
  'storage-fault': { fault: text.nullable() },
  'write-failed': { error },
  'volume-lost': { reason },
  'disk-stalled': { ms },
  'disk-recovered': { ms },
  'outbox-full': { held: count },
  'torn-write-cut': { file: text, offset: count, bytes: count },
  'log-older-than-snapshot': { logTerm: term, index, term },

  // Sessions
  'session-opened': { session: count, open: count },
  'session-closed': { session: count, open: count },
  'sessions-expired': { expired: count, open: count },

  // The process
  started: { lastIndex: index, term },
  reconfigured: { timing: settings, limits: settings },
  'tap-failed': { error },
  stopping: {},
  failed: { error },
} satisfies Record<string, z.ZodRawShape>;

/** The causes of an `election-timeout` that this version knows. */
export type ElectionCause = 'timeout' | 'disconnected' | 'transfer' | 'asked' | 'stalled';

export type EventType = keyof typeof eventFields;

/** What every event has, also one of a later version. `isEvent` gives access to the other fields. */
export type EventHead = Pick<NodeEvent, 'seq' | 'at' | 'time' | 'type' | 'text'>;

/** An event of one of these types. */
export type EventOf<Type extends EventType = EventType> = Type extends unknown
  ? EventHead & { type: Type } & {
      [Name in keyof (typeof eventFields)[Type]]: z.infer<(typeof eventFields)[Type][Name]>;
    }
  : never;

/** Whether an event has one of these types, and all fields of its type. */
export function isEvent<Type extends EventType>(
  event: EventHead,
  types: readonly Type[],
): event is EventOf<Type> {
  const type = types.find((each) => each === event.type);
  if (type === undefined) return false;
  const given: NodeEvent = event;
  return Object.entries<z.ZodType>(eventFields[type]).every(
    ([name, schema]) => schema.safeParse(given[name]).success,
  );
}
