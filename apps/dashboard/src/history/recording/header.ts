import { NodeClock } from '@quorate/contract';
import { z } from 'zod';

/** Files of a later version are refused; kinds of records that a reader does not know are skipped. */
export const formatVersion = 1;

/** Only format and version: enough to recognize a recording and a later version. */
export const Signature = z.object({ format: z.literal('raftrec'), version: z.number() });

const correction = z.tuple([z.number(), z.number(), z.number()]).readonly();

/** The first line of a recording. */
export const RecordingHeader = Signature.extend({
  /** The version of Quorate that wrote it. */
  product: z.string(),
  clusterId: z.string().nullable(),
  /** Wall clock, ms since 1970. */
  madeAt: z.number(),
  /** The first and last time that it shows, page time. */
  from: z.number(),
  to: z.number(),
  /** Whether the output of the processes was left out. */
  redacted: z.boolean(),
  clocks: z.object({
    offsets: z.record(z.string(), z.number()),
    runs: z.record(z.string(), NodeClock),
    corrections: z.record(z.string(), z.array(correction).readonly()).exactOptional(),
  }),
}).refine(({ from, to }) => from <= to);
export type RecordingHeader = z.infer<typeof RecordingHeader>;
