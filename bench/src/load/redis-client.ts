import { type Command, Redis, type RedisOptions } from 'ioredis';
import type { Store } from '../clusters/stores.js';

/** The commands with which BullMQ and the adapter of socket.io write. */
const writes = new Set(['eval', 'evalsha', 'exec', 'set', 'xadd']);

export function openRedis({ url, waitsForReplica = false }: Store): Redis {
  const { hostname, port } = new URL(url);
  // BullMQ's workers require unlimited retries.
  const options = { host: hostname, port: Number(port), maxRetriesPerRequest: null };
  return waitsForReplica ? new DurableRedis(options) : new Redis(options);
}

type Options = Omit<RedisOptions, 'replyMapping'>;

/**
 * A connection whose callers see only what the primary and one replica have synced, as with a
 * majority of three nodes. Concurrent commands share one wait, so that Redis keeps its batching.
 */
class DurableRedis extends Redis {
  #lastWait: Promise<unknown> = Promise.resolve();
  /** The wait that has not been sent yet. It covers all commands that are sent before it. */
  #nextWait: Promise<unknown> | null = null;

  constructor(private readonly given: Options) {
    super(given);
  }

  override duplicate = ((override?: Options) =>
    new DurableRedis({ ...this.given, ...override })) as Redis['duplicate'];

  override sendCommand(...args: Parameters<Redis['sendCommand']>): unknown {
    const [command] = args;
    if (writes.has(command.name)) {
      const durable = this.#untilDurable();
      delayReply(command, () => durable);
    } else if (command.name === 'xread') {
      // Redis waits only for a connection's own writes, so a reader must write after the messages.
      delayReply(command, async (messages) => messages !== null && this.set('read', ''));
    }
    return super.sendCommand(...args);
  }

  #untilDurable(): Promise<unknown> {
    this.#nextWait ??= this.#lastWait.then(async () => {
      await new Promise((resolve) => process.nextTick(resolve));
      this.#nextWait = null;
      // A replica reports its position before it has synced, and then stays silent for up to a
      // second. After WAIT, the WAITAOF makes the primary ask again.
      this.#lastWait = Promise.all([this.wait(1, 0), this.call('waitaof', 1, 1, 0)]);
      return this.#lastWait;
    });
    return this.#nextWait;
  }
}

function delayReply(command: Command, until: (reply: unknown) => Promise<unknown>): void {
  const { resolve, reject } = command;
  command.resolve = (reply: unknown) => void until(reply).then(() => resolve(reply), reject);
}
