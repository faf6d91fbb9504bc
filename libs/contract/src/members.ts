import { z } from 'zod';
import { Index, Term } from './numbers.js';

/** The identity of the node at a peer address. */
export const Probed = z.object({
  /** The id of the node at the address. */
  id: z.string(),
  /** The id of its cluster; null for a node without a cluster, which can be added. */
  clusterId: z.string().nullable(),
  /** Random id of the node's volume. A node that has lost its data returns with another incarnation. */
  incarnation: z.string(),
  /** The node's HTTP address; null if it has not published one. */
  url: z.string().nullable(),
});
export type Probed = z.infer<typeof Probed>;

const UnreachableMember = z.object({
  /** The member's node id. */
  id: z.string(),
  /** A learner receives the log, but does not vote. */
  role: z.enum(['voter', 'learner']),
  /** Time since the leader last received a message from the member. */
  silentMs: z.number(),
});

/** `GET /autopilot`: what the autopilot of this node would do now about members that have failed. */
export const AutopilotStatus = z.object({
  /** With `dry-run`, the autopilot only reports what it would remove. */
  mode: z.enum(['off', 'dry-run', 'on']),
  /** What the autopilot would do now; null if it is off, or this node is not the leader. */
  plan: z
    .object({
      /** The member that it will remove next; null for none. */
      remove: UnreachableMember.nullable(),
      /** Failed members that it does not remove now, with the reason. */
      keep: z.array(
        UnreachableMember.extend({
          /**
           * `change-in-progress`, `not-settled`: the cluster is changing, or has just changed.
           * `min-voters`: too few voters would remain. `quorum-at-risk`: too few of the remaining
           * voters are healthy. `one-at-a-time`: another member is removed first.
           */
          because: z.enum([
            'change-in-progress',
            'not-settled',
            'min-voters',
            'quorum-at-risk',
            'one-at-a-time',
          ]),
        }),
      ),
    })
    .nullable(),
});
export type AutopilotStatus = z.infer<typeof AutopilotStatus>;

/** Answer of `POST /snapshot`: last entry and size of the snapshot that is now on this node's disk. */
export const SnapshotTaken = z.object({
  /** Index of the last entry in the snapshot. */
  index: Index,
  /** Term of the last entry in the snapshot. */
  term: Term,
  /** Size of the snapshot. */
  bytes: z.number().int(),
});
export type SnapshotTaken = z.infer<typeof SnapshotTaken>;
