import { setTimeout as pause } from 'node:timers/promises';
import type { KeyList } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import type { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect } from 'vitest';
import { send } from './coordination-requests.js';

/** Each writer overwrites its own key, and repeats a write at the next node until it has an answer. */
export class Writers implements AsyncDisposable {
  readonly #counts = [0, 0, 0, 0];
  #isEnding = false;
  readonly #writers: Promise<void>[];

  constructor(private readonly nodes: readonly NodeProcess[]) {
    this.#writers = this.#counts.map((_, writer) => this.#write(writer));
  }

  async makeProgress(): Promise<void> {
    const before = [...this.#counts];
    await until('writes succeed', () => this.#counts.every((count, i) => count > before[i]! + 20));
  }

  async stopAndExpectEachWriteOnce(): Promise<void> {
    await this[Symbol.asyncDispose]();
    for (const node of this.nodes) {
      const { items } = await success<KeyList>(node.fetch('/kv?prefix=load/'));
      // The version shows that no write was lost or applied twice.
      expect(items).toMatchObject(
        this.#counts.map((count) => ({ value: String(count), version: count })),
      );
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isEnding = true;
    await Promise.all(this.#writers);
  }

  async #write(writer: number): Promise<void> {
    let attempts = writer;
    for (let count = 1; !this.#isEnding; count++) {
      const once = { 'idempotency-key': `${writer}/${count}` };
      await eventually(() => {
        const node = this.nodes[attempts++ % this.nodes.length]!;
        return success(send(node, `PUT /kv/load/${writer}`, String(count), once));
      });
      this.#counts[writer] = count;
      await pause(5);
    }
  }
}
