import { type Client, type Condition, type Operation, QuorateError } from '@quorate/client';
import {
  Deadline,
  isRefusal,
  kindOf,
  maxTimeoutMs,
  maxTxnOperations,
} from '@quorate/client/internals';

/** A batch with this many characters of keys and values usually fits into one message on the client's WebSocket. */
const maxCharacters = 32 * 1024;
/** While this many batches await their answers, the newest batch is held back, so that it can grow. */
const fewOpenBatches = 2;
/** Further batches would only wait inside the client. If they timed out there, their outcome would be unknown. */
const maxOpenBatches = 16;
const maxOpenTransactions = 1_000_000;
/** A batch's time limit starts with its first transaction, so the batch takes no further transactions after this time. */
const joinMs = 100;

/** A small transaction about one job. */
export interface JobTransaction {
  /** The key of the job's data. */
  readonly job: string;
  readonly if: readonly Condition[];
  readonly then: readonly Operation[];
  /** The write that wakes the workers. A batch has it only once for each queue. */
  readonly notification?: Operation | undefined;
  /** True if sending the transaction twice does no harm, because its own writes make its conditions false. */
  readonly isRepeatable?: boolean;
}

interface Waiting {
  readonly transaction: JobTransaction;
  readonly resolve: (succeeded: boolean) => void;
  readonly reject: (error: unknown) => void;
}

class Batch {
  /** By job. A batch has only one transaction for each job, because all conditions are checked before the first write. */
  readonly members = new Map<string, Waiting>();
  readonly #notifiedKeys = new Set<string>();
  readonly #closesAt = performance.now() + joinMs;
  #operations = 0;
  #characters = 0;

  constructor(readonly deadline: Deadline) {}

  /** Returns false if the transaction does not fit. The first transaction always fits. */
  take(waiting: Waiting): boolean {
    const { job, then, notification } = waiting.transaction;
    if (notification) this.#notifiedKeys.add(notification.key);
    this.#operations += then.length;
    for (const operation of then) this.#characters += charactersOf(operation);
    const fits =
      this.#operations + this.#notifiedKeys.size <= maxTxnOperations &&
      this.#characters <= maxCharacters &&
      !this.members.has(job) &&
      performance.now() < this.#closesAt;
    if (!fits && this.members.size > 0) return false;
    this.members.set(job, waiting);
    return true;
  }
}

/**
 * Joins small transactions that begin at the same time into batches, and sends each batch as one transaction. Each small transaction
 * has the result that it would have had alone.
 *
 * The time limit of a waiting batch starts anew with each answer of the cluster, so it times out only if the cluster stops answering.
 * It is checked when the batch gets its turn. That is soon enough, because the batches before it time out no later.
 */
export class TransactionBatcher {
  readonly #waiting: Batch[] = [];
  readonly #timeoutMs: number;
  #openBatches = 0;
  #openTransactions = 0;
  /** The time limit that began with the cluster's last answer. It is undefined while no transaction is open. */
  #sinceAnswer: Deadline | undefined;

  constructor(
    private readonly db: Client,
    private readonly callOptions: { readonly timeoutMs: number; readonly signal?: AbortSignal },
  ) {
    this.#timeoutMs = Math.min(callOptions.timeoutMs, maxTimeoutMs);
  }

  /** Resolves with whether the conditions were true. */
  run(transaction: JobTransaction): Promise<boolean> {
    return new Promise((resolve, reject) => {
      if (this.#openTransactions >= maxOpenTransactions) {
        const message = `The client is already storing ${maxOpenTransactions} jobs. Nothing was changed. Wait for some of them.`;
        throw new QuorateError('overloaded', message, { retryable: true });
      }
      this.#openTransactions++;
      const waiting = { transaction, resolve, reject };
      if (this.#waiting.at(-1)?.take(waiting) === true) return;
      const batch = new Batch(new Deadline(this.#timeoutMs));
      batch.take(waiting);
      this.#waiting.push(batch);
      // Jest's fake timers also hold `queueMicrotask` back.
      void Promise.resolve().then(() => this.#flush());
    });
  }

  #flush(): void {
    while (this.#openBatches < (this.#waiting.length > 1 ? maxOpenBatches : fewOpenBatches)) {
      const batch = this.#waiting.shift();
      if (batch === undefined) return;
      this.#openBatches++;
      void this.#settle([...batch.members.values()], batch.deadline).then(() => this.#close(batch));
    }
  }

  #close(batch: Batch): void {
    batch.deadline.stop();
    this.#openBatches--;
    this.#openTransactions -= batch.members.size;
    if (this.#openTransactions > 0) return this.#flush();
    this.#sinceAnswer?.stop();
    this.#sinceAnswer = undefined;
  }

  /** After a false condition or a refusal, each transaction is sent alone, because only one may be the cause. An outage fails them all. */
  async #settle(members: readonly Waiting[], deadline: Deadline): Promise<void> {
    const transactions = members.map(({ transaction }) => transaction);
    const isAlone = members.length === 1;
    try {
      const succeeded = await this.#send(transactions, deadline);
      this.#noteAnswer();
      if (succeeded || isAlone) {
        for (const { resolve } of members) resolve(succeeded);
        return;
      }
    } catch (error) {
      const isAboutAll = kindOf(error) === 'outage' || kindOf(error) === 'ended';
      // An error without a status comes from the client's own checks.
      if (!isAboutAll && error instanceof QuorateError && error.status !== null) this.#noteAnswer();
      const maySendAgain =
        isRefusal(error) || transactions.every((transaction) => transaction.isRepeatable);
      if (isAlone || isAboutAll || !maySendAgain) {
        for (const { reject } of members) reject(error);
        return;
      }
    }
    await Promise.all(members.map((member) => this.#settle([member], deadline)));
  }

  #noteAnswer(): void {
    this.#sinceAnswer?.stop();
    this.#sinceAnswer = new Deadline(this.#timeoutMs);
  }

  async #send(transactions: readonly JobTransaction[], deadline: Deadline): Promise<boolean> {
    const timeoutMs = Math.round(Math.max(deadline.leftMs, this.#sinceAnswer?.leftMs ?? 0));
    // With so little time, the outcome would probably be unknown.
    if (timeoutMs < this.#timeoutMs / 10) {
      const message = `The job has waited for most of its ${this.#timeoutMs} ms behind jobs that got no response. Nothing was changed. Try again.`;
      throw new QuorateError('timeout', message, { retryable: true });
    }
    const notifications = new Map(
      transactions.flatMap(({ notification }) =>
        notification ? [[notification.key, notification] as const] : [],
      ),
    );
    const then = [
      ...transactions.flatMap((transaction) => transaction.then),
      ...notifications.values(),
    ];
    const joined = { if: transactions.flatMap((transaction) => transaction.if), then };
    return (await this.db.txn(joined, { ...this.callOptions, timeoutMs })).succeeded;
  }
}

/** The operation may be any value that a handler has returned, because the client checks it only when it is sent. */
function charactersOf(operation: Operation): number {
  const { key, value } = Object(operation) as Partial<Record<string, { length?: number } | null>>;
  return (key?.length ?? 0) + (value?.length ?? 0);
}
