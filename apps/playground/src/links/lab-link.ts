import * as z from 'zod/mini';
import { decisions } from '../lab/checker/decisions.js';
import { Run } from '../lab/checker/run.js';
import { Verdict } from '../lab/sandbox/outcome.js';
import { pack, unpack } from './packing.js';

const version = 1;

/** Of one function, in characters. */
export const maxCodeLength = 20_000;
const maxPackedLength = 500_000;

const Work = z.object({
  codes: z.partialRecord(z.enum(decisions), z.string().check(z.maxLength(maxCodeLength))),
  /** What the sender says that a check has found. Anyone can write any verdict into a link. */
  verdict: z.optional(Verdict),
  run: z.optional(Run),
});
/** What a link of the lab holds. */
export type Work = z.infer<typeof Work>;

export const packWork = (work: Work): Promise<string> => pack({ version, ...work });

/** Never rejects. */
export async function unpackWork(packed: string): Promise<Work | 'damaged' | 'too-long' | 'newer'> {
  if (packed.length > maxPackedLength) return 'too-long';
  try {
    const content = await unpack(packed, 'gzip');
    if (z.object({ version: z.int() }).parse(content).version > version) return 'newer';
    return Work.parse(content);
  } catch (error) {
    return error instanceof RangeError ? 'too-long' : 'damaged';
  }
}
