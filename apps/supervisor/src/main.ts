#!/usr/bin/env node
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { LineOutput } from '@quorate/http';
import type { FastifyInstance } from 'fastify';
import { helpText } from './cli/option-list.js';
import { readOptions, type Options } from './cli/options.js';
import { DataDirectory } from './data/data-directory.js';
import { endLeftovers, PidFile } from './data/pid-file.js';
import { planPlaces, type Place } from './data/place.js';
import { messageOf, SupervisorError } from './errors.js';
import { Fleet } from './fleet/fleet.js';
import type { NodeProcess } from './fleet/node-process.js';
import { checkPorts, type WantedPort } from './fleet/ports.js';
import { form } from './formation.js';
import { supervisorInfo } from './info.js';
import { RemoteCluster } from './remote-cluster.js';

/** The built projects lie beside each other, in the repository and in the package `quorate`. */
const built = (path: string) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
const nodeScript = built('node/dist/split/main.js');
const pageDirs = { dashboard: built('dashboard/dist'), playground: built('playground/dist') };

const output = outputTo(process.stdout);
const errors = outputTo(process.stderr);

/** Reserves the data directory, and runs its cluster until a request to stop. */
async function main(): Promise<void> {
  const options = readOptions(process.argv.slice(2));
  if (options.help) {
    say(helpText);
    return;
  }
  if (options.connect !== null) {
    await showElsewhere(options.connect, options);
    return;
  }
  if (!existsSync(nodeScript)) {
    throw new SupervisorError('usage', `${nodeScript} is not built: run 'npm run build'.`);
  }
  const data = new DataDirectory(options.dataDir);
  for (const { id, pid } of await endLeftovers(data.path)) {
    say(`Ended ${id} (pid ${pid}), which was still running after its supervisor had been killed.`);
  }
  const pids = PidFile.acquire(data.path, options.port);
  try {
    await run(options, data, pids);
  } finally {
    pids.release();
  }
}

/** Serves a dashboard for a cluster that runs elsewhere, until a request to stop. */
async function showElsewhere(nodes: readonly URL[], { host, port, token }: Options): Promise<void> {
  const stop = stopRequest(() => process.exit(1));
  await checkPorts([{ port, purpose: 'the dashboard' }]);
  const cluster = await RemoteCluster.atAnyOf(nodes, token);
  const { serve } = await import('./api/server.js');
  // The nodes do not know this page, so it reaches all of them through this process.
  const info = { ...supervisorInfo('', port, token), origins: [] };
  const api = await serve({ fleet: cluster, info, host, port, token, pageDirs, failed });
  const ids = cluster.report().elsewhere?.map(({ id }) => id);
  say(`The dashboard of ${ids?.join(', ') ?? 'the cluster'}: http://localhost:${port}`);
  if (host !== undefined) {
    say(
      `It listens on ${host} without a password. Everyone who reaches it has its access to the cluster.`,
    );
  }
  await stop.asked;
  cluster.stop();
  await api.close();
}

async function run(options: Options, data: DataDirectory, pids: PidFile): Promise<void> {
  const places = planPlaces(options.fresh ? [] : data.load(), options);
  await checkPorts(wantedPorts(options.port, places));
  if (options.fresh) data.empty();
  data.save(places);

  const { port: dashboardPort, token } = options;
  const fleet = new Fleet({
    data,
    pids,
    places,
    script: nodeScript,
    dashboardPort,
    token,
    crashed,
  });
  const info = supervisorInfo(data.path, dashboardPort, token);
  const stop = stopRequest(() => {
    fleet.kill().catch(failed);
  });
  let api: FastifyInstance | null = null;
  try {
    say(`Starting ${places.map(({ id }) => id).join(', ')}. Their data is in ${data.path}.`);
    for (const node of fleet.nodes) node.start().catch(startFailed);
    // Loading the HTTP server's libraries takes time, so start the nodes first.
    const { serve } = await import('./api/server.js');
    api = await serve({ fleet, info, port: dashboardPort, token, pageDirs, failed });
    await runUntilStopped(fleet, dashboardPort, stop);
  } finally {
    say('Stopping the nodes.');
    await fleet.close();
    await api?.close();
  }
}

async function runUntilStopped(fleet: Fleet, port: number, stop: StopRequest): Promise<void> {
  try {
    say(readyText(fleet, await form({ fleet, say, signal: stop.signal }), port));
  } catch (error) {
    if (!stop.signal.aborted) throw error;
  }
  await stop.asked;
}

/** The text that is printed when the cluster has a leader: addresses and first commands. */
function readyText(fleet: Fleet, leader: NodeProcess, port: number): string {
  const urls = fleet.nodes.map((node) => node.client.url);
  const at = (n: number) => urls[n % urls.length] ?? '';
  const rows = [
    ['Dashboard', `http://localhost:${port}`],
    ['Playground', `http://localhost:${port}/playground/`],
    ...fleet.nodes.map(({ id, client }) => [`Node ${id}`, client.url]),
  ];
  return `
The cluster has a leader: ${leader.id}.

${rows.map(([name = '', url = '']) => `  ${name.padEnd(12)}${url}`).join('\n')}

Set, get and remove a key, at any node:

  curl -X PUT ${at(0)}/kv/greeting -d hello
  curl ${at(1)}/kv/greeting
  curl -X DELETE ${at(2)}/kv/greeting

The same in the short form:

  curl '${at(0)}/set?key=greeting&value=hello'
  curl '${at(1)}/get?key=greeting'
  curl '${at(2)}/remove?key=greeting'

Ctrl-C stops everything. The data stays.
`;
}

/** One Ctrl-C can arrive as two signals. A second signal within this many milliseconds is ignored. */
const duplicateMs = 500;

export interface StopRequest {
  /** Aborted when the supervisor is asked to stop. */
  signal: AbortSignal;
  asked: Promise<unknown>;
}

/**
 * Waits for a request to stop: SIGTERM, Ctrl-C, a closed terminal, or the end of the program that started the
 * supervisor.
 * @param onRepeat called for each further request
 */
function stopRequest(onRepeat: () => void): StopRequest {
  const controller = new AbortController();
  const { signal } = controller;
  let askedAt = 0;
  const ask = () => {
    if (!signal.aborted) {
      askedAt = performance.now();
      controller.abort();
    } else if (performance.now() - askedAt > duplicateMs) {
      onRepeat();
    }
  };
  process.on('SIGTERM', ask);
  process.on('SIGHUP', ask);
  process.on('SIGINT', () => {
    // The terminal sends SIGINT to the launcher too, which then sends SIGTERM to the supervisor.
    if (process.env.QUORATE_SUPERVISED !== 'on') ask();
  });
  process.on('disconnect', ask);
  return { signal, asked: once(signal, 'abort') };
}

function wantedPorts(port: number, places: readonly Place[]): WantedPort[] {
  return [
    { port, purpose: 'the dashboard' },
    ...places.flatMap(({ id, httpPort, raftPort }) => [
      { port: httpPort, purpose: `HTTP of ${id}` },
      { port: raftPort, purpose: `peers of ${id}` },
    ]),
  ];
}

function say(text: string): void {
  output.write(`${text}\n`);
}

function sayError(text: string): void {
  errors.write(`${text}\n`);
}

/** Drops lines instead of blocking the supervisor when the terminal does not accept output. */
function outputTo(stream: NodeJS.WriteStream): LineOutput {
  const lines = new LineOutput(stream, (dropped) =>
    lines.write(`${dropped} lines were dropped.\n`),
  );
  return lines;
}

function crashed(node: NodeProcess): void {
  sayError(node.exitReport());
}

/** Only reports what is not reported yet: `crashed` reports nodes that ended, and stopping a node is no error. */
function startFailed(error: unknown): void {
  if (!(error instanceof SupervisorError)) failed(error);
  else if (error.code === 'node-timeout') sayError(error.message);
}

function failed(error: unknown): void {
  sayError(error instanceof Error ? (error.stack ?? error.message) : messageOf(error));
}

// The cluster continues to run when the reader of the output closes its end.
process.stdout.on('error', () => undefined);
process.stderr.on('error', () => undefined);

try {
  await main();
} catch (error) {
  if (error instanceof SupervisorError) sayError(error.message);
  else failed(error);
  process.exitCode = error instanceof SupervisorError && error.code === 'usage' ? 2 : 1;
}
process.exit();
