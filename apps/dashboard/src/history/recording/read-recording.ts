import { z } from 'zod';
import { Clocks } from '../clocks/clocks.js';
import { History } from '../history.js';
import { formatVersion, RecordingHeader, Signature } from './header.js';
import { KeptRecord, restore } from './kept-record.js';
import { RecordingProblem } from './recording-problem.js';

/** Largest file, and largest uncompressed text, bytes. */
const maxPackedBytes = 256 * 1024 * 1024;
const maxTextBytes = 1024 * 1024 * 1024;

export interface Recording {
  readonly header: RecordingHeader;
  readonly history: History;
  /** Number of skipped records of unknown kinds. */
  readonly skipped: number;
}

interface Line {
  readonly text: string;
  /** The first is 1. */
  readonly number: number;
  /** Where the line begins in the text. */
  readonly byte: number;
}

const kinds = new Set<string>(KeptRecord.options.map(({ shape }) => shape.kind.value));
/** A record of a kind that a later version has added. */
const LaterRecord = z.object({
  kind: z.string().refine((kind) => !kinds.has(kind)),
  t: z.number(),
});

const newline = 10;
/** Longest valid line, bytes. */
const maxLineBytes = 16 * 1024 * 1024;

/**
 * Opens a `.raftrec` file.
 * @throws {RecordingProblem}
 */
export async function readRecording(file: Blob): Promise<Recording> {
  if (file.size > maxPackedBytes) {
    throw new RecordingProblem({ kind: 'too-large', limitBytes: maxPackedBytes });
  }
  await refuseWhatIsNotPacked(file);
  let open: { header: RecordingHeader; history: History } | null = null;
  let skipped = 0;
  const text = file.stream().pipeThrough(new DecompressionStream('gzip'));
  for await (const line of lines(text, maxTextBytes)) {
    if (!open) {
      const header = headerOf(line);
      open = { header, history: new History(new Clocks(header.clocks)) };
      continue;
    }
    const value = parsed(line);
    const { data: record, error } = KeptRecord.safeParse(value);
    if (record) restore(open.history, record);
    else if (LaterRecord.safeParse(value).success) skipped += 1;
    else throw damaged(line, error);
  }
  if (!open) throw new RecordingProblem({ kind: 'foreign' });
  return { ...open, skipped };
}

async function refuseWhatIsNotPacked(file: Blob): Promise<void> {
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  if (first !== 0x1f || second !== 0x8b) throw new RecordingProblem({ kind: 'foreign' });
}

function headerOf(line: Line): RecordingHeader {
  const value = parsed(line);
  const version = Signature.safeParse(value).data?.version;
  if (version === undefined) throw new RecordingProblem({ kind: 'foreign' });
  if (version > formatVersion) throw new RecordingProblem({ kind: 'newer', version });
  const { data: header, error } = RecordingHeader.safeParse(value);
  if (!header) throw damaged(line, error);
  return header;
}

function parsed(line: Line): unknown {
  try {
    return JSON.parse(line.text);
  } catch (cause) {
    throw damaged(line, cause);
  }
}

function damaged({ number, byte }: Omit<Line, 'text'>, cause?: unknown): RecordingProblem {
  return new RecordingProblem({ kind: 'damaged', line: number, byte }, { cause });
}

/**
 * The lines of a text as they come.
 * @throws {RecordingProblem} when the text breaks off or is larger than it may be
 */
async function* lines(text: ReadableStream<Uint8Array>, maxBytes: number): AsyncGenerator<Line> {
  const reader = text.getReader();
  let rest = new Uint8Array();
  let number = 1;
  let byte = 0;
  const damagedHere = (cause?: unknown) => damaged({ number, byte }, cause);
  try {
    for (;;) {
      const { done, value } = await reader.read().catch((cause: unknown) => {
        throw damagedHere(cause);
      });
      if (done) break;
      if (byte + rest.length + value.length > maxBytes) {
        throw new RecordingProblem({ kind: 'too-large', limitBytes: maxBytes });
      }
      const piece = joined(rest, value);
      let start = 0;
      for (let end = piece.indexOf(newline); end >= 0; end = piece.indexOf(newline, start)) {
        yield { text: decoded(piece.subarray(start, end), damagedHere), number, byte };
        number += 1;
        byte += end + 1 - start;
        start = end + 1;
      }
      rest = piece.slice(start);
      if (rest.length > maxLineBytes) throw damagedHere();
    }
    // A complete file ends with a line break.
    if (rest.length > 0) throw damagedHere();
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}

function joined(one: Uint8Array, other: Uint8Array): Uint8Array<ArrayBuffer> {
  const both = new Uint8Array(one.length + other.length);
  both.set(one);
  both.set(other, one.length);
  return both;
}

const decoder = new TextDecoder('utf-8', { fatal: true });

function decoded(bytes: Uint8Array, failure: (cause: unknown) => Error): string {
  try {
    return decoder.decode(bytes);
  } catch (cause) {
    throw failure(cause);
  }
}
