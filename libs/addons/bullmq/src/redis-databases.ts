// Quorate ignores BullMQ's option `connection`. But two Redis servers or databases kept queues of
// one name apart, and here they would be one queue, in which a tenant's worker gets another's jobs.

import type { Client } from '@quorate/client';
import { isObject, must, nodesOf } from '@quorate/client/internals';

export const defaultPrefix = 'bull';
/** A client remembers this many queues, also closed ones. Then it forgets the earliest. */
const maxQueues = 10_000;
const loopbackAddresses = new Set(['127.0.0.1', '::1', '[::1]']);

/** The Redis database of each queue, for a client and all results of its `withPrefix`. */
const databasesOfClients = new WeakMap<object, Map<string, string>>();

/**
 * No process sees the queues of another, so the default prefix is reserved for database 0.
 * @throws QuorateError `invalid-argument` if the queue could merge with that of another database
 */
export function checkDatabase(db: Client, prefix: string, name: string, connection: unknown): void {
  const database = databaseOf(connection);
  if (database === null) return;
  const number = Number(database.split('/').at(-1)) || 0;
  must(
    number === 0 || prefix !== defaultPrefix,
    `The queue '${name}' is opened with the Redis database ${number}, which Quorate ignores, so it would share its jobs with the same queue of any other database. If you use only one database, remove the database number (db) from the connection, which keeps the stored jobs. Otherwise, give each database its own BullMQ option prefix, which starts an empty queue.`,
  );
  const queue = `${prefix}:${name}`;
  const databases = databasesOfClients.getOrInsertComputed(nodesOf(db), () => new Map());
  const key = JSON.stringify([db.prefix, queue]);
  const first = databases.getOrInsert(key, database);
  must(
    first === database,
    `The queue '${queue}' is opened with the Redis connections ${first} and ${database}. Quorate ignores them, so each one's workers would get the other's jobs. Give each its own BullMQ option prefix. If they are meant to be one queue, pass connection: {}.`,
  );
  const [earliest = key] = databases.keys();
  if (databases.size > maxQueues) databases.delete(earliest);
}

/**
 * The server and the database number, without credentials; null if the connection names neither.
 */
function databaseOf(connection: unknown): string | null {
  if (!isObject(connection)) return null;
  // These are the nodes of a Redis Cluster, or the sentinels that know a master by its name.
  const nodes = connection.startupNodes ?? connection.rootNodes ?? connection.sentinels;
  if (Array.isArray(nodes)) {
    const servers = nodes.map((node: unknown) => databaseOf(isObject(node) ? node : { url: node }));
    const list = servers.map(String).sort().join();
    return `${firstOf(connection.name) ?? ''}[${list}]/${firstOf(connection.db) ?? 0}`;
  }
  // A Redis client has its settings in `options`, and node-redis has the server in `socket`.
  if (isObject(connection.options)) return databaseOf(connection.options);
  const server = isObject(connection.socket) ? connection.socket : connection;
  const url = typeof connection.url === 'string' ? parsed(connection.url) : null;
  const path = firstOf(server.path);
  const host = firstOf(url?.hostname, server.host)?.toLowerCase();
  const port = firstOf(url?.port, server.port);
  const ofUrl = firstOf(url?.pathname.slice(1), url?.searchParams.get('db'));
  const number = firstOf(ofUrl, connection.db, connection.database);
  if ((path ?? host ?? port ?? number) === undefined) return null;
  const name = host === undefined || loopbackAddresses.has(host) ? 'localhost' : host;
  return `${path ?? `${name}:${port ?? 6379}`}/${number ?? 0}`;
}

/** The first of these settings that is a number or nonempty text. */
function firstOf(...settings: unknown[]): string | undefined {
  const given = settings.filter((one) => typeof one === 'string' || typeof one === 'number');
  return given.map(String).find((text) => text !== '');
}

/** ioredis also accepts `host:port`. */
function parsed(url: string): URL | null {
  return URL.parse(url.includes('://') ? url : `redis://${url}`);
}
