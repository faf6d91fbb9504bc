import { hasNodeFunctions } from '../runtime.js';

const maxWarnings = 1000;
const warned = new Set<string>();

/** Names a likely mistake, once in a process. The call continues. */
export function warnOnce(message: string, show = warn): void {
  if (warned.has(message) || warned.size >= maxWarnings) return;
  warned.add(message);
  show(message);
  if (warned.size === maxWarnings) warn(`After ${maxWarnings} warnings, no more are shown.`);
}

export function warn(message: string): void {
  // A browser has no process, and a bundler may add one without this method.
  if (
    hasNodeFunctions() &&
    typeof process === 'object' &&
    typeof process.emitWarning === 'function'
  ) {
    process.emitWarning(message, 'QuorateWarning');
  } else console.warn(`QuorateWarning: ${message}`);
}
