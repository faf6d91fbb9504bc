import { warn } from './platform.js';

const maxWarnings = 100;
const warned = new Set<string>();

/** Names a likely mistake, once in a process. The program continues. */
export function warnOnce(message: string): void {
  if (warned.has(message) || warned.size >= maxWarnings) return;
  warned.add(message);
  warn(message);
}
