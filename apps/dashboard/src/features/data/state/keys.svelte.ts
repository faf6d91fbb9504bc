import { createContext } from 'svelte';
import { performKv, readKey } from './kv-api.js';
import type { Address } from '../../../api/node-streams.js';
import { problemOf } from '../../../api/failure.js';
import { inverse } from '../logic/inverse.js';
import type { Found, KvExchange } from '../logic/kv-exchange.js';
import { curlOf, requestOf, type KeyOperation } from '../logic/kv-request.js';
import { answeredWrite, newWrite } from './new-write.js';

/** Exchanges kept on the page. */
const kept = 5;

/** Requests for single keys. A write counts as done only after the node has answered. */
export class Keys {
  #exchanges = $state.raw<readonly KvExchange[]>([]);
  #asked = 0;

  constructor(readonly addressOf: (id: string) => Address | null) {}

  /** Newest first. */
  get exchanges(): readonly KvExchange[] {
    return this.#exchanges;
  }

  async perform(node: string, operation: KeyOperation): Promise<void> {
    const address = this.addressOf(node);
    if (!address) return;
    this.#asked += 1;
    const exchange: KvExchange = {
      id: this.#asked,
      node,
      operation,
      curl: curlOf(requestOf(address.url, operation)),
      write: operation.verb === 'get' ? null : newWrite(),
      undo: null,
      result: { state: 'requested' },
    };
    this.#exchanges = [exchange, ...this.#exchanges].slice(0, kept);
    this.#update(await guarded(exchange, address));
  }

  /** Undoes a write, unless the key has changed since. */
  async undo(exchange: KvExchange): Promise<void> {
    if (exchange.undo === null) return;
    this.#update({ ...exchange, undo: null });
    await this.perform(exchange.node, exchange.undo);
  }

  #update(exchange: KvExchange): void {
    this.#exchanges = this.#exchanges.map((one) => (one.id === exchange.id ? exchange : one));
  }
}

/** A write replaces only a value that this page has read, so that it can be undone. */
async function guarded(exchange: KvExchange, address: Address): Promise<KvExchange> {
  const { operation } = exchange;
  if (operation.verb === 'get' || operation.condition) return settle(exchange, address);
  let before: Found | null;
  try {
    // A local read adds no messages to the Stage. If it is outdated, the condition refuses the write.
    before = await readKey(address, { verb: 'get', key: operation.key, consistency: 'local' });
  } catch (error) {
    const problem = { ...problemOf(error, 'change'), outcome: 'not-applied' } as const;
    return { ...exchange, write: null, result: { state: 'failed', problem } };
  }
  const condition = { index: before?.index ?? null };
  const settled = await settle({ ...exchange, operation: { ...operation, condition } }, address);
  const place = settled.write?.answered;
  return {
    ...settled,
    undo: place ? inverse(operation, place.index, before?.value ?? null) : null,
  };
}

async function settle(exchange: KvExchange, address: Address): Promise<KvExchange> {
  const { operation, write } = exchange;
  const start = performance.now();
  try {
    const answer = await performKv(address, operation, write?.trace);
    const tookMs = performance.now() - start;
    return {
      ...exchange,
      result: { state: 'answered', answer, tookMs },
      write: write && answer.verb !== 'get' ? answeredWrite(write, answer) : null,
    };
  } catch (error) {
    const asked = operation.verb === 'get' ? 'read' : 'change';
    return { ...exchange, result: { state: 'failed', problem: problemOf(error, asked) } };
  }
}

export const [useKeys, provideKeys] = createContext<Keys>();
