import type { MessageFilter } from '../cluster/links.js';
import type { Setup } from '../cluster/run.js';
import { all, isQuiet, leads, logsAgree, succeeded } from './conditions.js';
import { scriptSpeeds } from './progress.js';
import type { Condition, Move } from './scripted-simulation.js';

const messageMs = 30;

/** Raft as in the paper: without pre-vote, and a crash is noticed only by silence. Messages are slow enough to watch. */
export function paperCluster(founders: number, options: Setup['nodeOptions'] = {}): Setup {
  return {
    seed: 1,
    founders,
    delayMs: [messageMs - 1, messageMs + 1],
    silentCrashes: true,
    nodeOptions: { elections: { preVote: false }, timing: { heartbeatMs: 150 }, ...options },
  };
}

// --- waiting ---------------------------------------------------------------------------------------

export function until(...conditions: Condition[]): Move {
  return { until: all(...conditions), speed: scriptSpeeds.slow };
}

export function fastUntil(...conditions: Condition[]): Move {
  return { until: all(...conditions), speed: scriptSpeeds.fast };
}

export function wait(ms: number, speed: number = scriptSpeeds.slow): Move[] {
  const start: Move = {
    act: (cluster) => {
      cluster.hasWaited = false;
      cluster.timeline.after(ms, () => (cluster.hasWaited = true));
    },
  };
  return [start, { until: ({ hasWaited }) => hasWaited, speed }];
}

/** Lets the messages that were just sent travel half of their way. */
export const halfway = wait(messageMs / 2);

/** n1 leads term 2. Each log has the first configuration and the no-op of n1, and all connections are open. */
export const bootstrapped = [
  until(leads('n1', 2), logsAgree),
  ...wait(300),
  until(({ links }) => links.messages.length > 0),
  until(isQuiet),
];

// --- nodes -----------------------------------------------------------------------------------------

/** The messages of the node that are on their way are lost too. */
export function crash(id: string): Move {
  return {
    act: (cluster) => {
      const { links } = cluster;
      for (const sent of links.messages) if (sent.from === id) links.drop(sent.id);
      cluster.machine(id)?.kill();
    },
  };
}

/** Waits until the node runs. It gets the longest timeout, so that a leader reaches it in time. */
export function restart(id: string): Move[] {
  return [
    timers({ [id]: 990 }),
    { act: (cluster) => void cluster.machine(id)?.start() },
    until((cluster) => cluster.status(id) !== undefined),
  ];
}

/** Starts a node that is no member yet. */
export const startNode: Move = { act: (cluster) => void cluster.add().start() };

/** Restarts election timers with these lengths, from 500 to 1000 ms. The nodes also draw them from now on. */
export function timers(lengthsMs: Readonly<Record<string, number>>): Move {
  return {
    act: ({ machines }) => {
      for (const machine of machines) {
        const ms = lengthsMs[machine.id];
        if (ms === undefined) continue;
        machine.electionTimeoutMs = ms;
        machine.setElectionTimer(ms);
      }
    },
  };
}

/** Lets an election timer run out now. */
export function timeOut(id: string): Move {
  return { act: (cluster) => cluster.machine(id)?.setElectionTimer(0) };
}

// --- network ---------------------------------------------------------------------------------------

/** Separates these nodes from all others. */
export function split(...ids: string[]): Move {
  return { act: (cluster) => cluster.partition([ids]) };
}

export const heal: Move = { act: (cluster) => cluster.heal() };

/** From now on, exactly these messages are lost. */
export function lose(filter: MessageFilter): Move {
  return { act: (cluster) => void (cluster.loses = filter) };
}

export const loseNothing = lose(() => false);

export function loseEntriesTo(...ids: string[]): Move {
  return lose(({ to, message }) => message.type === 'append-request' && ids.includes(to));
}

// --- clients ---------------------------------------------------------------------------------------

/**
 * Sends a request of the REST interface, and does not wait for the reply.
 * @param name by which conditions ask for the reply
 * @param route for example `POST /snapshot`
 */
export function call(
  name: string,
  node: string,
  route: string,
  { body = '', headers = {} }: { body?: string | object; headers?: Record<string, string> } = {},
): Move {
  const [method = '', path = ''] = route.split(' ');
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return { act: (cluster) => void cluster.call(name, { node, method, path, headers, body: text }) };
}

/** Sets the key `colour`. The call has the name of the value. */
export function write(node: string, value: string): Move {
  return call(value, node, 'PUT /kv/colour', { body: value });
}

/** Writes, and waits until the client has its reply. */
export function commit(node: string, value: string): Move[] {
  return [write(node, value), until(succeeded(value))];
}
