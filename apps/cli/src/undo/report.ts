import { printable } from '@quorate/transfer';
import { valueStart } from '../commands/history.js';
import { jsonFor, type Printer } from '../context.js';
import { keyCount } from '../output.js';
import type { Plan, Skipped, Step } from './plan.js';

const reasons: Record<Skipped['reason'], string> = {
  'changed-later': 'it has changed after the range',
  'not-kept': 'its former value had a TTL or lease, and was not kept',
  touched: 'its TTL or lease is not from its last change',
};

/** Prints a line for each step that remains to be done, and for each skipped key. */
export async function printKeys(
  printer: Printer,
  steps: readonly Step[],
  skipped: readonly Skipped[],
): Promise<void> {
  const stepLine = ({ key, former }: Step) => {
    const status = former ? 'restore' : 'remove';
    return printer.json
      ? jsonFor({ key, status, value: former?.value, encoding: former?.encoding })
      : [status, printable(key), ...(former ? [valueStart(former)] : [])].join('\t');
  };
  const skippedLine = ({ key, reason }: Skipped) =>
    printer.json
      ? jsonFor({ key, status: 'skipped', reason })
      : `skipped\t${printable(key)}\t${reasons[reason]}`;
  const lines = [...steps.map(stepLine), ...skipped.map(skippedLine)];
  if (lines.length > 0) await printer.print(`${lines.join('\n')}\n`);
}

/** @param steps those that are done or, in a preview, planned */
export function summaryOf(plan: Plan, steps: readonly Step[], isPreview: boolean) {
  const { unchanged, addOnKeys, skipped } = plan;
  const restored = steps.filter(({ former }) => former !== null).length;
  const removed = steps.length - restored;
  const parts = [
    isPreview
      ? `${restored} to restore, ${removed} to remove`
      : `${restored} restored, ${removed} removed`,
    `${unchanged} already as before`,
    `${skipped.length} skipped`,
  ];
  if (addOnKeys > 0) parts.push(`and ${keyCount(addOnKeys)} of queues and topics skipped`);
  const counts = { restored, removed, unchanged, skipped: skipped.length, addOnKeys };
  return { counts, text: `${parts.join(', ')}.` };
}
