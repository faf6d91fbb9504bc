import { hostname } from 'node:os';
import { parseArgs } from 'node:util';
import { shellSafeJson } from '@quorate/contract';
import type { Log } from '@quorate/embed/internals';
import type { NodeConfig } from '@quorate/settings';
import { meantPath } from '@quorate/system';
import { forget } from './forget.js';
import { recover } from './recover.js';
import type { Report } from './report.js';
import { restore } from './restore.js';

/**
 * Changes or inspects the volume of a stopped node, and returns a report: a text, or with `--json`
 * one line of JSON. A change writes its audit line to standard error. No port is opened, so a
 * network address needs neither tokens nor TLS.
 */
export type OfflineCommand = (config: NodeConfig, log: Log) => Promise<string>;

const text = { type: 'string' } as const;
const common = { address: text, json: { type: 'boolean', default: false } } as const;

/** Returns the command that the arguments describe, or null if they are invalid. */
export function offlineCommand([name, ...args]: readonly string[]): OfflineCommand | null {
  try {
    if (name === 'restore') return restoreCommand(args);
    if (name === 'recover') return recoverCommand(args);
    if (name === 'forget-cluster') return forgetCommand(args);
  } catch {
    // An unknown option, or an option without its value.
  }
  return null;
}

function restoreCommand(args: string[]): OfflineCommand | null {
  const { positionals, values } = parseArgs({ args, options: common, allowPositionals: true });
  const [file, ...rest] = positionals;
  if (file === undefined || rest.length > 0) return null;
  return async (config, log) => {
    const report = await restore(config, meantPath(file), values.address);
    logChange(log, `restore ${file}`);
    return print(report, values.json);
  };
}

function recoverCommand(args: string[]): OfflineCommand {
  const { reason, address, json } = parseArgs({
    args,
    options: { ...common, reason: text },
  }).values;
  return async (config, log) => {
    const report = await recover(config, reason ?? null, address);
    if (reason !== undefined) logChange(log, `recover, because ${reason}`);
    return print(report, json);
  };
}

function forgetCommand(args: string[]): OfflineCommand | null {
  const options = { json: common.json };
  const { positionals, values } = parseArgs({ args, options, allowPositionals: true });
  const [clusterId, ...rest] = positionals;
  if (clusterId === undefined || rest.length > 0) return null;
  return async (config, log) => {
    const report = await forget(config, clusterId);
    logChange(log, `forget-cluster ${clusterId}`);
    return print(report, values.json);
  };
}

function logChange(log: Log, what: string): void {
  // In a container, the user often has no name.
  const who = `user ${process.getuid?.() ?? 'unknown'}`;
  log.audit({ who, address: hostname(), what, result: 'done' });
}

function print({ facts, text: report }: Report, asJson: boolean): string {
  return asJson ? `${shellSafeJson(JSON.stringify(facts))}\n` : report;
}
