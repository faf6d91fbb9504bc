import { nodeIdPattern } from '@quorate/contract';
import { z } from 'zod';
import { SupervisorError } from '../errors.js';

/** Limits the memory that a local cluster can use: each node takes about 100 MB. */
export const maxNodes = 32;

/** The cluster that the command line asks for. null for options that are not set. */
export interface ClusterOptions {
  nodes: number | null;
  httpPort: number | null;
  raftPort: number | null;
}

const Port = z.number().int().min(1).max(65535);

/** The id of a node, which is also the name of its folder. So `.` and `..` are not allowed. */
export const PlaceId = z
  .string()
  .regex(nodeIdPattern, 'an id is 1 to 63 of the characters A-Z a-z 0-9 . _ -')
  .refine((id) => id !== '.' && id !== '..', 'an id is a folder name too: it cannot be . or ..');

/** The id and the ports of one node. The ports never change, because the other nodes know them. */
export const Place = z.object({
  id: PlaceId,
  httpPort: Port,
  raftPort: Port,
  /** Whether the supervisor still has to join the node to the cluster. */
  toJoin: z.boolean(),
  /** Present while a recovery still has to make the node a learner again. */
  toBeLearner: z.literal(true).optional(),
  /** The node's standing in the configuration at `index`. Missing until the supervisor has seen it as a member. */
  membership: z
    .object({ clusterId: z.string(), index: z.number(), removed: z.boolean() })
    .optional(),
});
export type Place = z.infer<typeof Place>;

/** The n-th node, counted from 0: `n1`, `n2`, … on consecutive ports. */
export function placeAt(n: number, first: { httpPort: number; raftPort: number }): Place {
  return {
    id: `n${n + 1}`,
    httpPort: first.httpPort + n,
    raftPort: first.raftPort + n,
    toJoin: true,
  };
}

/**
 * The nodes to run: the nodes of the data directory, and new nodes up to the requested number.
 * @throws SupervisorError `usage` when the options contradict the data directory
 */
export function planPlaces(present: readonly Place[], options: ClusterOptions): Place[] {
  const first = firstPorts(present, options);
  const wanted = options.nodes ?? (present.length || 3);
  if (wanted < present.length) {
    throw new SupervisorError(
      'usage',
      `The data directory holds ${present.length} nodes, and --nodes only adds. ` +
        'Omit it, or delete all data with --fresh.',
    );
  }
  const places = [...present];
  for (let n = 0; places.length < wanted; n++) {
    const place = placeAt(n, first);
    if (!places.some((other) => overlap(place, other))) places.push(place);
  }
  return places;
}

export function overlap(a: Place, b: Place): boolean {
  return a.id === b.id || a.httpPort === b.httpPort || a.raftPort === b.raftPort;
}

function firstPorts(present: readonly Place[], { httpPort, raftPort }: ClusterOptions) {
  const first = present[0];
  if (!first) return { httpPort: httpPort ?? 8000, raftPort: raftPort ?? 9000 };
  // The options that created the cluster stay valid after n1 has been deleted.
  const deleted = Number(/^n(\d+)$/.exec(first.id)?.[1] ?? 1) - 1;
  const fits = (option: number | null, port: number) =>
    [null, port, port - deleted].includes(option);
  if (!fits(httpPort, first.httpPort) || !fits(raftPort, first.raftPort)) {
    throw new SupervisorError(
      'usage',
      `The nodes of this data directory keep their ports (HTTP from ${first.httpPort}, peers from ` +
        `${first.raftPort}), because the other nodes know these addresses. Omit --http-port and ` +
        '--raft-port, use another directory with --data-dir, or delete all data with --fresh.',
    );
  }
  return first;
}
