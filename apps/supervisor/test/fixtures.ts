import { fileURLToPath } from 'node:url';
import { freePorts, temporaryFolder } from '@quorate/test-kit';
import { onTestFinished } from 'vitest';
import { DataDirectory } from '../src/data/data-directory.js';
import { PidFile } from '../src/data/pid-file.js';
import { planPlaces } from '../src/data/place.js';
import { Fleet } from '../src/fleet/fleet.js';
import type { Status } from '../src/fleet/node-client.js';

// Nx sets FORCE_COLOR. With both variables, Node.js would print a warning at the start of each process's log.
delete process.env.NO_COLOR;

export const fakeNode = fileURLToPath(new URL('fake-node.mjs', import.meta.url));

/** Registers a cleanup function, for one test (`onTestFinished`) or for several that share something. */
export type AtEnd = (end: () => void | Promise<void>) => void;

/** A fleet of fake nodes. None is started. Those that run at the end of the test are killed. */
export async function fakeFleet(nodes: number, atEnd: AtEnd = onTestFinished) {
  const data = new DataDirectory(temporaryFolder(atEnd));
  const port = await freePorts(2 * nodes + 4);
  const places = planPlaces([], { nodes, httpPort: port, raftPort: port + nodes + 2 });
  data.save(places);
  return fleetIn(data, fakeNode, atEnd);
}

/** A fleet of the directory's nodes, which run this program. */
export async function fleetIn(data: DataDirectory, script: string, atEnd: AtEnd = onTestFinished) {
  const pids = await PidFile.acquire(data.path, 1);
  const crashes: string[] = [];
  const warnings: string[] = [];
  const fleet = new Fleet({
    data,
    pids,
    places: data.load(),
    script,
    linkHost: 'localhost',
    dashboardPort: 1,
    token: null,
    crashed: ({ id }) => crashes.push(id),
    warn: (text) => warnings.push(text),
  });
  atEnd(() => fleet.kill());
  return { fleet, data, pids, crashes, warnings };
}

/** The status of a leader whose committed configuration at this index has these members. */
export function configuration(index: number, ids: string[], url: string | null = null): Status {
  return {
    id: 'n1',
    clusterId: 'c',
    role: 'leader',
    leader: null,
    term: 1,
    lastTerm: 1,
    lastIndex: index,
    connections: [],
    members: ids.map((id) => ({ id, address: '', role: 'voter', url })),
    outgoing: null,
    configurationIndex: index,
    configurationCommitted: true,
    removed: false,
  };
}

export async function startAll(fleet: Fleet): Promise<void> {
  await Promise.all(fleet.nodes.map((node) => node.start()));
}
