import { MetricsSample, NodeEvent, ProcessList, StatusFrame, TraceRecord } from '@quorate/contract';
import { Clocks } from '../clocks/clocks.js';
import { refusals } from '../cluster/observation.js';
import { History } from '../history.js';
import { isNumber, isObject, isText, type Fields } from '../shape.js';
import { formatVersion, isHeader, versionOf, type RecordingHeader } from './header.js';
import { restore, type KeptRecord } from './kept-record.js';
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
    const record = checkedRecord(parsed(line));
    if (record === null) throw damaged(line);
    if (record === 'unknown') skipped += 1;
    else restore(open.history, record);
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
  const version = versionOf(value);
  if (version === null) throw new RecordingProblem({ kind: 'foreign' });
  if (version > formatVersion) throw new RecordingProblem({ kind: 'newer', version });
  if (!isHeader(value)) throw damaged(line);
  return value;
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

interface Schema {
  safeParse(value: unknown): { success: boolean };
}

const fits = (schema: Schema, value: unknown) => schema.safeParse(value).success;
const isLink = ({ link, refusal }: Fields) =>
  (link === 'connecting' || link === 'open' || link === 'closed') &&
  [undefined, ...refusals].some((one) => one === refusal);
const isCount = (value: unknown) => isNumber(value) && value > 0;
const isProblem = (value: unknown) => value === null || isText(value);

/** The required fields of each kind of record, besides its time. */
const checks: Readonly<Record<KeptRecord['kind'], (record: Fields) => boolean>> = {
  supervisor: isLink,
  processes: ({ list }) => fits(ProcessList, list),
  link: (record) => isText(record.node) && isLink(record) && isProblem(record.problem),
  frame: ({ node, until }) => isText(node) && (until === undefined || isNumber(until)),
  event: ({ node, run, event }) => isText(node) && isText(run) && fits(NodeEvent, event),
  'event-gap': ({ node, missing }) => isText(node) && isCount(missing),
  trace: ({ node, run, record }) => isText(node) && isText(run) && fits(TraceRecord, record),
  'trace-gap': ({ node, missing }) => isText(node) && isCount(missing),
  metrics: ({ node, sample }) => isText(node) && fits(MetricsSample, sample),
};

/** The record; `unknown` for a kind from a later version; null if it is invalid. */
function checkedRecord(line: unknown): KeptRecord | 'unknown' | null {
  if (!isObject(line) || !isText(line.kind) || !isNumber(line.t)) return null;
  if (!Object.hasOwn(checks, line.kind)) return 'unknown';
  const record = line as unknown as KeptRecord;
  if (!checks[record.kind](line)) return null;
  if (record.kind !== 'frame') return record;
  // Parsing adds the defaults of fields that older recordings lack.
  const { data: frame } = StatusFrame.safeParse(record.frame);
  return frame ? { ...record, frame } : null;
}
