import { type BackendOptions, createBackend } from '@quorate/bullmq';
// With version 5, a named import would fail before the version is checked.
import * as bullmq from 'bullmq';
import type { ClientUser, Host } from '../hosts/host.js';
import { Workers } from './workers.js';

type FactoryArguments = Parameters<bullmq.BackendFactory>;

/** The open connections of this process. The first one serves queues that belong to no configuration. */
let open: readonly Connection[] = [];

const configured = Symbol('configured connection');

type BoundOptions = Record<'connection' | 'sharedConnection' | typeof configured, Binding>;

/**
 * Replaces BullMQ's default backend: from now on, each new queue of this process uses a `Connection` or throws, unless its
 * constructor gets a backend.
 */
export function replaceRedis(): void {
  if (!('setDefaultBackendFactory' in bullmq)) {
    throw new Error('QuorateBullModule needs bullmq 6.2 or newer. Run: npm install bullmq@6');
  }
  // BullMQ calls the factory as a method of the new object. Nothing else reveals the workers that are not providers.
  bullmq.setDefaultBackendFactory(function (this: unknown, ...args: FactoryArguments) {
    const [name, options] = args;
    const given: unknown = options.connection;
    const connection = given instanceof Binding ? given.connection : connectionOf(name, options);
    Object.assign(options, connection.optionsFor(given instanceof Binding ? given.options : given));
    return connection.backendFor(this, args);
  });
}

/** The connection of a queue that has the application's own option `connection`. */
function connectionOf(name: string, options: FactoryArguments[1]): Connection {
  const [first] = open;
  if (first === undefined) {
    throw new Error(
      `The queue '${name}' was created while no QuorateBullModule was running. Replace each BullModule.forRoot with QuorateBullModule.forRoot, and do not call BullMQ's constructors before onModuleInit.`,
    );
  }
  const { [configured]: ofQueue, sharedConnection } = options as Partial<BoundOptions>;
  const own =
    [ofQueue, sharedConnection].find((one) => one instanceof Binding)?.connection ?? first;
  // A queue with these options may have jobs under the first connection's prefix, which no worker would find any more.
  if (own.configKey !== undefined && own.keyPrefix !== first.keyPrefix) {
    throw new Error(
      `The queue '${name}' names the configuration '${own.configKey}', whose keys are under '${own.keyPrefix}bullmq/', but the queue or its processor or listener also has the option connection. ` +
        `The jobs that it has stored with both options are under '${first.keyPrefix}bullmq/'. Remove connection. To go on using those jobs, also remove configKey.`,
    );
  }
  return own;
}

/** The backend of one configuration in one application, with its workers and listeners. */
export class Connection implements ClientUser {
  readonly configKey: string | undefined;
  readonly keyPrefix: string;
  readonly #createBackend: bullmq.BackendFactory;
  readonly #workers: Workers;
  readonly #listeners = new Set<Pick<bullmq.QueueEvents, 'close'>>();

  constructor(
    host: Host,
    {
      keyPrefix = '',
      configKey,
      ...settings
    }: BackendOptions & { keyPrefix: string | undefined; configKey: string | undefined },
  ) {
    const { db, clientUsers } = host;
    this.configKey = configKey;
    this.keyPrefix = keyPrefix;
    this.#createBackend = createBackend(keyPrefix ? db.withPrefix(keyPrefix) : db, settings);
    this.#workers = new Workers(host);
    clientUsers.add(this);
    open = configKey === undefined ? [this, ...open] : [...open, this];
  }

  /**
   * The options that bind a queue to this connection. The application's own `connection` replaces the first of them. The symbol then
   * remains in a queue's options, and Nest passes `sharedConnection`, which BullMQ ignores, on to the queue's workers and listeners.
   * @param redis the application's own `connection`
   */
  optionsFor(redis: unknown): BoundOptions {
    const binding = new Binding(this, redis);
    return { connection: binding, sharedConnection: binding, [configured]: binding };
  }

  backendFor(owner: unknown, args: FactoryArguments): bullmq.IQueueBackend {
    const backend = this.#createBackend.apply(owner, args);
    if (owner instanceof bullmq.Worker) this.#workers.add(owner as bullmq.Worker, backend);
    if (owner instanceof bullmq.QueueEvents) {
      this.#listeners.add(owner);
      backend.on('close', () => this.#listeners.delete(owner));
    }
    return backend;
  }

  stopWorkers(): Promise<void> {
    return this.#workers.stop();
  }

  /** Event listeners are closed only now, because an open request may wait for the result of a job. */
  async close(): Promise<void> {
    open = open.filter((connection) => connection !== this);
    const listeners = [...this.#listeners].map((listener) => listener.close());
    await Promise.allSettled([this.#workers.close(), ...listeners]);
  }
}

/**
 * BullMQ's option `connection`. It binds a queue to its application, because a process has only one
 * default backend.
 */
class Binding {
  readonly #connection: Connection;
  readonly #redis: unknown;

  constructor(connection: Connection, redis: unknown) {
    this.#connection = connection;
    this.#redis = redis;
    // A Redis client that gets this object reads `host`. The getter throws, so that the client does
    // not connect to localhost.
    Object.defineProperty(this, 'host', { enumerable: true, get: refuseRedis });
  }

  get connection(): Connection {
    return this.#connection;
  }

  /**
   * The application's own `connection`, which this object has replaced. The backend reads it, as it
   * reads the `options` of a Redis client, to reject a queue that two Redis databases kept apart.
   */
  get options(): object {
    return Object(this.#redis) as object;
  }

  /** Lets a logger print the options of a queue. */
  toJSON(): string {
    return 'Quorate';
  }
}

function refuseRedis(): never {
  throw new Error(
    'The connection of QuorateBullModule was passed to a Redis client. Check that `npm ls bullmq` shows one copy, and that your code does not call setDefaultBackendFactory.',
  );
}
