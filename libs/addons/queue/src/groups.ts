import { type Client, type Condition, type Operation, QuorateError } from '@quorate/client';
import {
  Deadline,
  isRefusal,
  kindOf,
  maxTimeoutMs,
  maxTxnOperations,
} from '@quorate/client/internals';

/** With the names of its fields, a group with this many characters of keys and values usually fits a channel. */
const maxCharacters = 32 * 1024;
/** While this many groups are under way, the last group waits, and so grows. */
const fewOpenGroups = 2;
/** More would only wait in the client, where a time limit leaves their outcome unknown. */
const maxOpenGroups = 16;
const maxSteps = 1_000_000;
/** The steps of a group share the time limit of the first, so no step joins a group after this time. */
const joinMs = 100;

/** A small transaction about one job. */
export interface Step {
  /** The key of the job's data. */
  readonly job: string;
  readonly if: readonly Condition[];
  readonly then: readonly Operation[];
  /** A group rings each bell once. */
  readonly ring?: Operation | undefined;
  /** True if the step's writes make its conditions false, and the caller does not mind which of two attempts was applied. */
  readonly isRepeatable?: boolean;
}

interface Waiting {
  readonly step: Step;
  readonly resolve: (succeeded: boolean) => void;
  readonly reject: (error: unknown) => void;
}

class Group {
  /** One step for each job, because the conditions of a transaction do not see its writes. */
  readonly members = new Map<string, Waiting>();
  readonly #bells = new Set<string>();
  readonly #closesAt = performance.now() + joinMs;
  #operations = 0;
  #characters = 0;

  constructor(readonly deadline: Deadline) {}

  /** Returns false if the step does not fit. The first step always fits. */
  take(waiting: Waiting): boolean {
    const { job, then, ring } = waiting.step;
    if (ring) this.#bells.add(ring.key);
    this.#operations += then.length;
    for (const operation of then) this.#characters += charactersOf(operation);
    const fits =
      this.#operations + this.#bells.size <= maxTxnOperations &&
      this.#characters <= maxCharacters &&
      !this.members.has(job) &&
      performance.now() < this.#closesAt;
    if (!fits && this.members.size > 0) return false;
    this.members.set(job, waiting);
    return true;
  }
}

/**
 * Joins the steps that begin at the same time into few transactions. Each step has the result that it would have had alone.
 *
 * The time limit of a step starts anew with each answer of the cluster, so a long line times out only if it stops moving. A waiting
 * group needs no alarm for that: the time limits of the groups before it end no later than its own, and then it gets its turn.
 */
export class Groups {
  readonly #waiting: Group[] = [];
  readonly #timeoutMs: number;
  #openGroups = 0;
  #steps = 0;
  /** Starts with each answer of the cluster. It is undefined while the line is empty. */
  #sinceAnswer: Deadline | undefined;

  constructor(
    private readonly db: Client,
    private readonly terms: { readonly timeoutMs: number; readonly signal?: AbortSignal },
  ) {
    this.#timeoutMs = Math.min(terms.timeoutMs, maxTimeoutMs);
  }

  /** Resolves with whether the conditions were true. */
  run(step: Step): Promise<boolean> {
    return new Promise((resolve, reject) => {
      if (this.#steps >= maxSteps) {
        const message = `The client is already storing ${maxSteps} jobs. Nothing was changed. Wait for some of them.`;
        throw new QuorateError('overloaded', message, { retryable: true });
      }
      this.#steps++;
      const waiting = { step, resolve, reject };
      if (this.#waiting.at(-1)?.take(waiting) === true) return;
      const group = new Group(new Deadline(this.#timeoutMs));
      group.take(waiting);
      this.#waiting.push(group);
      // Jest's fake timers also hold `queueMicrotask` back.
      void Promise.resolve().then(() => this.#flush());
    });
  }

  #flush(): void {
    while (this.#openGroups < (this.#waiting.length > 1 ? maxOpenGroups : fewOpenGroups)) {
      const group = this.#waiting.shift();
      if (group === undefined) return;
      this.#openGroups++;
      void this.#settle([...group.members.values()], group.deadline).then(() => this.#close(group));
    }
  }

  #close(group: Group): void {
    group.deadline.stop();
    this.#openGroups--;
    this.#steps -= group.members.size;
    if (this.#steps > 0) return this.#flush();
    this.#sinceAnswer?.stop();
    this.#sinceAnswer = undefined;
  }

  /** A false condition or a refusal may be about one step only, so each step is then sent alone. An outage is about all. */
  async #settle(members: readonly Waiting[], deadline: Deadline): Promise<void> {
    const steps = members.map(({ step }) => step);
    const isAlone = members.length === 1;
    try {
      const succeeded = await this.#send(steps, deadline);
      this.#noteAnswer();
      if (succeeded || isAlone) {
        for (const { resolve } of members) resolve(succeeded);
        return;
      }
    } catch (error) {
      const isAboutAll = kindOf(error) === 'outage' || kindOf(error) === 'ended';
      // An error without a status comes from the client's own checks.
      if (!isAboutAll && error instanceof QuorateError && error.status !== null) this.#noteAnswer();
      const maySendAgain = isRefusal(error) || steps.every((step) => step.isRepeatable);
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

  async #send(steps: readonly Step[], deadline: Deadline): Promise<boolean> {
    const timeoutMs = Math.round(Math.max(deadline.leftMs, this.#sinceAnswer?.leftMs ?? 0));
    // With so little time, the outcome would probably be unknown.
    if (timeoutMs < this.#timeoutMs / 10) {
      const message = `The job has waited for most of its ${this.#timeoutMs} ms behind jobs that got no answer. Nothing was changed. Try again.`;
      throw new QuorateError('timeout', message, { retryable: true });
    }
    const rings = new Map(steps.flatMap(({ ring }) => (ring ? [[ring.key, ring] as const] : [])));
    const then = [...steps.flatMap((step) => step.then), ...rings.values()];
    const transaction = { if: steps.flatMap((step) => step.if), then };
    return (await this.db.txn(transaction, { ...this.terms, timeoutMs })).succeeded;
  }
}

/** The client checks the operations later. This may still be anything that a handler has returned. */
function charactersOf(operation: Operation): number {
  const { key, value } = Object(operation) as Partial<Record<string, { length?: number } | null>>;
  return (key?.length ?? 0) + (value?.length ?? 0);
}
