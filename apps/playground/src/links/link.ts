import { jobIn, queryOf } from '@quorate/raft-sim/job-address';
import { faultNames, type Moment } from '../protocol.js';
import { maxMoves } from '../puzzles/board.js';
import { findPuzzle } from '../puzzles/catalogue.js';
import { successors } from '../puzzles/retired-puzzles.js';
import recordedSeeds from '@quorate/raft-sim/recorded-seeds.json' with { type: 'json' };
import replays from '@quorate/raft-sim/replay-version.json' with { type: 'json' };
import * as z from 'zod/mini';
import { pack, unpack } from './packing.js';

/** Why a link is not opened at once. */
export type LinkProblem =
  | { readonly type: 'damaged' }
  | { readonly type: 'unknown-fault'; readonly name: string }
  /** The same actions may lead to another run. */
  | { readonly type: 'other-version'; readonly moment: Moment };

export type ReadLink = { readonly type: 'exact'; readonly moment: Moment } | LinkProblem;

const Time = z.number().check(z.nonnegative());
const Bytes = z.pipe(
  z.object({ bytes: z.array(z.int()) }),
  z.transform(({ bytes }) => Uint8Array.from(bytes)),
);
const Request = z.object({
  node: z.nullable(z.string()),
  method: z.string(),
  path: z.string(),
  headers: z.record(z.string(), z.string()),
  body: z.union([z.null(), z.string(), Bytes]),
});
const Action = z.union([
  z.object({ at: Time, type: z.literal('request'), request: Request }),
  z.object({ at: Time, type: z.literal('drop-message'), id: z.int() }),
  z.object({ at: Time, type: z.literal('expire-timer'), node: z.string() }),
]);
const common = { version: z.string(), seed: z.int(), fault: z.nullable(z.string()), until: Time };
const Name = z.string().check(z.maxLength(40));
const Attempt = z.object({
  id: Name.check(z.refine(findPuzzle)),
  hasRule: z.boolean(),
  moves: z.array(Name).check(z.maxLength(maxMoves)),
});
const Link = z.object({
  ...common,
  script: z.exactOptional(z.string()),
  puzzle: z.exactOptional(Attempt),
  /** These two mark a run under other rules of Raft than those of its version. */
  hasEarlierRepairs: z.exactOptional(z.boolean()),
  hasEarlierElections: z.exactOptional(z.boolean()),
  actions: z.array(Action),
});
/** The format of `?run=`, which holds only requests, and has no checksum. */
const RunLink = z.object({ ...common, acts: z.array(z.object({ at: Time, request: Request })) });

/** The query of an address that replays a run. */
export async function linkQuery(
  { job, ...moment }: Moment,
  version = replays.version,
): Promise<string> {
  if (job !== null) return queryOf({ job, until: moment.until }, version);
  return `replay=${await pack({ ...moment, version })}`;
}

/** Never rejects. */
export async function readLink(query: URLSearchParams): Promise<ReadLink> {
  return judged(await parse(query).catch(() => null));
}

/** Reads the JSON that a `?replay=` link has packed. Never throws. */
export function readUnpacked(json: string): ReadLink {
  try {
    return judged(replayIn(JSON.parse(json)));
  } catch {
    return { type: 'damaged' };
  }
}

type Parsed = Moment & { readonly version: string | null };

function judged(parsed: Parsed | null): ReadLink {
  if (parsed === null) return { type: 'damaged' };
  const { version, ...moment } = parsed;
  const name = unknownFault(moment);
  if (name !== null) return { type: 'unknown-fault', name };
  return { type: version === replays.version ? 'exact' : 'other-version', moment };
}

async function parse(query: URLSearchParams): Promise<Parsed | null> {
  const [packed, run] = [query.get('replay'), query.get('run')];
  if (packed !== null) return replayIn(await unpack(packed, 'gzip'));
  if (run !== null) {
    const { acts, ...rest } = RunLink.parse(await unpack(run, 'deflate-raw'));
    return { ...rest, job: null, actions: acts.map((act) => ({ ...act, type: 'request' })) };
  }
  const paused = jobIn(query);
  return paused && { ...paused, seed: 0, fault: null, actions: [] };
}

function replayIn(unpacked: unknown): Parsed {
  const { hasEarlierRepairs, hasEarlierElections, ...link } = Link.parse(unpacked);
  const successor = successors.get(link.puzzle?.id ?? '');
  // The moves of a retired puzzle are played on its successor, where they may lead elsewhere.
  if (link.puzzle !== undefined && successor !== undefined) {
    return { ...link, puzzle: { ...link.puzzle, id: successor }, version: null, job: null };
  }
  const version = hasEarlierRepairs || hasEarlierElections ? null : link.version;
  return { ...link, version, job: null };
}

function unknownFault({ fault, job }: Moment): string | null {
  if (job?.type === 'planted') return Object.hasOwn(recordedSeeds, job.name) ? null : job.name;
  return faultNames.some((name) => name === fault) ? null : fault;
}
