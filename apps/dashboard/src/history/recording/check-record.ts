import { MetricsSample, NodeEvent, ProcessList, StatusFrame, TraceRecord } from '@quorate/contract';
import { refusals } from '../cluster/observation.js';
import type { KeptRecord } from './kept-record.js';
import { type Fields, isNumber, isObject, isText } from '../shape.js';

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
export function checkedRecord(line: unknown): KeptRecord | 'unknown' | null {
  if (!isObject(line) || !isText(line.kind) || !isNumber(line.t)) return null;
  if (!Object.hasOwn(checks, line.kind)) return 'unknown';
  const record = line as unknown as KeptRecord;
  if (!checks[record.kind](line)) return null;
  if (record.kind !== 'frame') return record;
  // Parsing adds the defaults of fields that older recordings lack.
  const { data: frame } = StatusFrame.safeParse(record.frame);
  return frame ? { ...record, frame } : null;
}
