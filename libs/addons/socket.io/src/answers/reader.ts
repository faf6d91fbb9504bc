import type { Client, Entry } from '@quorate/client';
import { retry, withDeadline } from '@quorate/client/internals';
import { keysOf } from '@quorate/topic/internals';
import { decode } from '../encoding/envelope.js';
import { type Inbox, maxSenders } from '../inbox.js';
import type { Envelope } from '../messages.js';
import { PartJoiner } from '../parts.js';
import type { Report } from '../reporter.js';
import type { StoredAnswers } from './format.js';

/** How long an answer waits until this server has read the topic's earlier messages. It is then passed on anyway. */
const maxCatchUpMs = 3000;

/** Reads the answers to this server's requests, and removes their keys. */
export class AnswerReader {
  readonly #joiner = new PartJoiner();
  readonly #lastNumbers = new Map<string, number>();
  /** This server has read all messages of the topic up to this log index. */
  #caughtUpIndex = 0;

  constructor(
    private readonly db: Client,
    private readonly topicName: string,
    private readonly inbox: Inbox,
    private readonly onAnswer: (envelope: Envelope) => void,
    private readonly report: Report,
  ) {}

  /** Never rejects. The caller must await it before it passes the next entries. */
  async read(entries: readonly Entry[], signal: AbortSignal): Promise<void> {
    for (const { key } of entries) {
      retry(() => this.db.remove(key, { signal }), { signal }).catch(this.report);
    }
    if (entries.some(({ index }) => index > this.#caughtUpIndex)) {
      await this.#catchUp(signal).catch(this.report);
    }
    // A callback of the application may throw, which must not lose the other answers.
    for (const line of entries.flatMap((entry) => this.#linesIn(entry))) {
      try {
        this.onAnswer(decode(line));
      } catch (error) {
        this.report(error);
      }
    }
  }

  /** Waits until this server has read the topic to its current end, so that an answer does not overtake earlier events. */
  #catchUp(signal: AbortSignal): Promise<void> {
    return withDeadline(maxCatchUpMs, async (deadline) => {
      const read = { type: 'get', key: keysOf(this.topicName).count } as const;
      const { index, results } = await this.db.txn({ then: [read] }, deadline.terms(signal));
      await this.inbox.untilRead(Number(results[0]?.found?.value) || 0, deadline.leftMs, signal);
      this.#caughtUpIndex = index;
    });
  }

  /** Returns no lines for a key that was read before, or that is not the last part. */
  #linesIn(entry: Entry): string[] {
    try {
      const { from, number, part } = entry.json() as StoredAnswers;
      if (number <= (this.#lastNumbers.get(from) ?? 0)) return [];
      if (this.#lastNumbers.size >= maxSenders) this.#lastNumbers.clear();
      this.#lastNumbers.set(from, number);
      return this.#joiner.add(from, part)?.split('\n') ?? [];
    } catch (error) {
      this.report(error);
      return [];
    }
  }
}
