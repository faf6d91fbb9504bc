import { type Client, QuorateError, type Transaction } from '@quorate/client';
import { isRefusal, isTemporary, kindOf, retry, Waiters } from '@quorate/client/internals';
import { encode } from '../encoding/envelope.js';
import { type Message, memoryOf, type Part } from '../messages.js';
import type { Outbox } from '../outbox.js';
import { checkSize, partsOf, takeGroup } from '../parts.js';
import type { Report } from '../reporter.js';
import { answersPrefix, keyOf } from './format.js';

/** How long this server tries to store an answer. It is also the TTL of the answer's key. */
const ttlMs = 60_000;
/** A server that does not read its answers gets at most this many keys from each other server, so it cannot fill the store. */
const maxUnreadKeys = 4;
const maxWaitingBytes = 64 * 1024 * 1024;

interface WaitingAnswer {
  readonly text: string;
  /** The number of the last message that this server had sent to the topic before this answer. */
  readonly after: number;
}

/** What this server has to send to one other server. */
interface Asker {
  readonly prefix: string;
  readonly waiting: WaitingAnswer[];
  /** The keys that were written last, oldest first. */
  lastKeys: readonly string[];
  /** When the last answer was sent, by `performance.now`. Infinity while answers are being sent. */
  idleSince: number;
}

/** Stores this server's answers for the servers that have asked, in order. */
export class AnswerSender {
  readonly #askers = new Map<string, Asker>();
  readonly #waiters = new Waiters();
  #waitingBytes = 0;
  #lastNumber = 0;

  constructor(
    private readonly db: Client,
    private readonly own: { readonly topicName: string; readonly id: string },
    private readonly outbox: Outbox,
    private readonly report: Report,
    private readonly ended: AbortSignal,
  ) {}

  /** @throws if the answer cannot be encoded or is too large, or if too many answers wait */
  send(askerId: string, message: Message): void {
    const text = encode({ from: this.own.id, number: 0, message });
    checkSize(text);
    if (this.#waitingBytes >= maxWaitingBytes) {
      const problem = `${maxWaitingBytes} bytes of responses are queued, so further responses do not reach the requesting servers. Check the cluster, or send fewer requests.`;
      throw new QuorateError('overloaded', problem);
    }
    const asker = this.#askers.get(askerId) ?? this.#addAsker(askerId);
    asker.waiting.push({ text, after: this.outbox.lastNumber });
    this.#waitingBytes += memoryOf(text, []);
    if (asker.idleSince !== Infinity) void this.#sendAll(asker);
  }

  /** Waits until all answers are stored, or until the time has passed. */
  async flush(timeoutMs: number): Promise<void> {
    await this.#waiters.until(() => this.#waitingBytes === 0, timeoutMs, this.ended);
  }

  #addAsker(id: string): Asker {
    for (const [otherId, { idleSince }] of this.#askers) {
      if (performance.now() - idleSince > ttlMs) this.#askers.delete(otherId);
    }
    const prefix = answersPrefix(this.own.topicName, id);
    const asker = { prefix, waiting: [], lastKeys: [], idleSince: 0 };
    this.#askers.set(id, asker);
    return asker;
  }

  async #sendAll(asker: Asker): Promise<void> {
    asker.idleSince = Infinity;
    // The answers of one turn of the event loop share a key.
    await Promise.resolve();
    while (asker.waiting.length > 0) {
      let group = takeGroup(asker.waiting);
      try {
        // This server's earlier messages, such as a `socketsJoin`, must be stored first, because the server that asked may rely on them.
        await this.outbox.untilStored(group.at(-1)?.after ?? 0);
        await this.#storeGroup(asker, group);
      } catch (error) {
        this.report(error);
        // The other answers for this server would fail too, each after the same wait.
        group = group.concat(asker.waiting.splice(0));
      }
      for (const { text } of group) this.#waitingBytes -= memoryOf(text, []);
      this.#waiters.check();
    }
    asker.idleSince = performance.now();
  }

  /** If a proxy finds the group too large, this stores it in halves, so that only the answers that are too large fail. */
  async #storeGroup(asker: Asker, group: readonly WaitingAnswer[]): Promise<void> {
    try {
      const lines = group.map(({ text }) => text).join('\n');
      for (const part of partsOf(lines)) await this.#storePart(asker, part);
    } catch (error) {
      if (kindOf(error) !== 'too-large') throw error;
      // If the group may have been stored, its halves could deliver an answer twice.
      if (group.length === 1 || !isRefusal(error)) {
        this.report(error);
        return;
      }
      await this.#storeGroup(asker, group.slice(0, group.length >> 1));
      await this.#storeGroup(asker, group.slice(group.length >> 1));
    }
  }

  async #storePart(asker: Asker, part: Part): Promise<void> {
    const stored = { from: this.own.id, number: ++this.#lastNumber, part };
    const key = keyOf(asker.prefix, stored);
    const mustBeRead = asker.lastKeys.slice(0, 1 - maxUnreadKeys);
    const transaction: Transaction = {
      if: mustBeRead.map((earlier) => ({ key: earlier, exists: false })),
      then: [{ type: 'set', key, value: JSON.stringify(stored), ttlMs }],
    };
    const options = { timeoutMs: ttlMs, signal: this.ended, mayRepeat: isTemporary };
    await retry(async (terms) => {
      if ((await this.db.txn(transaction, terms)).succeeded) return;
      const problem = `A server has not read its earlier responses in ${asker.prefix}, so further responses have not reached it. Check that server.`;
      throw new QuorateError('overloaded', problem, { retryable: true });
    }, options);
    asker.lastKeys = [...asker.lastKeys, key].slice(-maxUnreadKeys);
  }
}
