import { isIP } from 'node:net';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { type ClientToken, followedToken, meantPath, missingHostError } from '@quorate/system';
import { maxNodes } from '../data/place.js';
import { messageOf, SupervisorError } from '../errors.js';
import { optionList } from './option-list.js';

export type Options = ReturnType<typeof readOptions>;

/** Reads the command line. @throws SupervisorError `usage` that names the wrong option */
export function readOptions(args: readonly string[]) {
  const values = parse(args);
  return {
    nodes: integer('--nodes', values.nodes, 1, maxNodes),
    fresh: values.fresh ?? false,
    port: integer('--port', values.port, 1, 65535) ?? 8080,
    container: values.container ?? false,
    host: hostIn(values),
    httpPort: integer('--http-port', values['http-port'], 1, 65535),
    raftPort: integer('--raft-port', values['raft-port'], 1, 65535),
    dataDir: resolve(meantPath(values['data-dir'] ?? (values.container ? '/data' : '.quorate'))),
    connect: values.connect === undefined ? null : nodeUrls(values),
    token: tokenIn(values['token-file']),
    help: values.help ?? false,
  };
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({ args: [...args], options: optionList }).values;
  } catch (error) {
    throw new SupervisorError('usage', `${messageOf(error)}. --help shows all options.`);
  }
}

/** The addresses in `--connect`, which commas separate. `http://` may be left out. */
function nodeUrls({
  connect = '',
  host: _host,
  port: _,
  'token-file': _file,
  ...others
}: ReturnType<typeof parse>): URL[] {
  const [other] = Object.keys(others);
  if (other !== undefined) {
    const message = `--connect starts no nodes, so it cannot be combined with --${other}.`;
    throw new SupervisorError('usage', message);
  }
  return (connect.match(/[^\s,]+/g) ?? ['']).map((address) => {
    const problem = missingHostError(address);
    if (problem !== null) throw new SupervisorError('usage', `--connect: ${problem}`);
    const text = /^https?:\/\//i.test(address) ? address : `http://${address}`;
    if (URL.canParse(text)) return new URL(text);
    const message = `--connect needs the HTTP address of a node, for example http://n1:8000, not '${address}'. Separate several with commas.`;
    throw new SupervisorError('usage', message);
  });
}

/** The dashboard of a local cluster can start processes and delete data, so only a container may expose it. */
function hostIn({ host, connect, container }: ReturnType<typeof parse>): string | undefined {
  if (host === undefined) return container ? '0.0.0.0' : undefined;
  if ((connect !== undefined || container) && isIP(host) !== 0) return host;
  const message = '--host needs an IP address, and works only with --connect or --container.';
  throw new SupervisorError('usage', message);
}

function tokenIn(file: string | undefined): ClientToken {
  try {
    return followedToken(file);
  } catch (error) {
    throw new SupervisorError('usage', messageOf(error));
  }
}

function integer(option: string, text: string | undefined, from: number, to: number) {
  if (text === undefined) return null;
  const value = /^\d+$/.test(text) ? Number(text) : NaN;
  if (value >= from && value <= to) return value;
  throw new SupervisorError(
    'usage',
    `${option} needs a whole number from ${from} to ${to}, not '${text}'.`,
  );
}
