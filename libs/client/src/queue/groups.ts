import { maxTxnOperations } from '@quorate/contract';
import { QuorateError } from '../error.js';
import type { Condition, Operation, TransactionResult } from '../keys/transaction.js';

/** With the names of its fields, a group with this many characters of keys and values usually fits a channel. */
const maxCharacters = 32 * 1024;
/** The sender may add one condition and one operation. */
const maxOperations = maxTxnOperations - 1;
/** While this many groups are under way, further steps wait, and so form larger groups. A full group never waits. */
const maxOpenGroups = 2;

/** A small transaction about one job. */
export interface Step {
  readonly job: string;
  readonly if: readonly Condition[];
  readonly then: readonly Operation[];
}

type Send = (conditions: Condition[], operations: Operation[]) => Promise<TransactionResult>;

interface Waiting extends Step {
  readonly resolve: (succeeded: boolean | Promise<boolean>) => void;
}

/** Joins the steps that begin at the same time into few transactions. Each step has the result that it would have had alone. */
export class Groups {
  /** One step for each job, because the conditions of a transaction do not see its writes. */
  #group = new Map<string, Waiting>();
  #operations = 0;
  #characters = 0;
  #openGroups = 0;

  constructor(private readonly send: Send) {}

  /** Resolves with whether the conditions were true. */
  run(step: Step): Promise<boolean> {
    const characters = step.then.reduce((sum, operation) => sum + charactersOf(operation), 0);
    const fits =
      this.#operations + step.then.length <= maxOperations &&
      this.#characters + characters <= maxCharacters;
    if (!fits || this.#group.has(step.job)) this.#flush();
    if (this.#group.size === 0) queueMicrotask(() => this.#flushIfFree());
    this.#operations += step.then.length;
    this.#characters += characters;
    return new Promise((resolve) => this.#group.set(step.job, { ...step, resolve }));
  }

  #flushIfFree(): void {
    if (this.#openGroups < maxOpenGroups) this.#flush();
  }

  #flush(): void {
    const steps = [...this.#group.values()];
    this.#group = new Map();
    this.#operations = this.#characters = 0;
    if (steps.length === 0) return;
    this.#openGroups++;
    const together = this.#send(steps).finally(() => {
      this.#openGroups--;
      this.#flushIfFree();
    });
    if (steps.length === 1) return steps[0]?.resolve(together);
    const succeeded = together.catch(falseIfRefused);
    for (const step of steps) step.resolve(succeeded.then((all) => all || this.#send([step])));
  }

  async #send(steps: readonly Step[]): Promise<boolean> {
    const conditions = steps.flatMap((step) => step.if);
    const operations = steps.flatMap((step) => step.then);
    return (await this.send(conditions, operations)).succeeded;
  }
}

/** A refusal may be about one step only. An outage is about all. */
function falseIfRefused(error: unknown): false {
  const isRefusal = error instanceof QuorateError && error.outcome === 'not-applied';
  if (isRefusal && !error.retryable) return false;
  throw error;
}

/** The client checks the operations later. This may still be anything that a handler has returned. */
function charactersOf(operation: Operation): number {
  const { key, value } = Object(operation) as Partial<Record<string, { length?: number } | null>>;
  return (key?.length ?? 0) + (value?.length ?? 0);
}
