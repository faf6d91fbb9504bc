import { Injectable, Module, NotFoundException } from '@nestjs/common';
import { CannotApplyError, type Command, RefusedCommandError } from 'quorate/raft';

export type Change = { type: 'set'; key: string; value: string } | { type: 'remove'; key: string };

export interface Result {
  previous: string | null;
}

export const encode = (value: unknown) => Buffer.from(JSON.stringify(value));
const decode = <T>(data: Uint8Array) => JSON.parse(new TextDecoder().decode(data)) as T;

/** The state machine. Every replica applies the same changes in the same order. */
@Injectable()
export class Store {
  #values = new Map<string, string>();

  readonly raftExtensions = {
    describeCommand(data: Uint8Array) {
      const { type, key } = decode<Change>(data);
      return `${type} ${key}`;
    },
  };

  get(key: string) {
    return this.#values.get(key) ?? null;
  }

  /** Use no clock, random number or I/O here, and never change what an existing command does. */
  apply({ data }: Command): Result {
    const change = decode<Change>(data);
    const previous = this.get(change.key);
    if (change.type === 'set') this.#values.set(change.key, change.value);
    else if (change.type === 'remove') {
      if (previous === null) {
        const cause = new NotFoundException('There is no such key.');
        throw new RefusedCommandError(cause.message, { cause });
      }
      this.#values.delete(change.key);
    } else {
      // Newer replicas may apply this change, so rejecting it would make the states diverge.
      throw new CannotApplyError('Unknown change type. Upgrade this replica.');
    }
    return { previous };
  }

  *snapshot() {
    for (const entry of [...this.#values]) yield encode(entry);
  }

  restore() {
    const values = new Map<string, string>();
    return {
      write: (chunk: Uint8Array) => void values.set(...decode<[string, string]>(chunk)),
      finish: () => void (this.#values = values),
    };
  }
}

@Module({ providers: [Store], exports: [Store] })
export class StoreModule {}
