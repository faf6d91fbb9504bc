import { Controller, Delete, Get, Param, Put } from '@nestjs/common';
import { RaftService } from 'quorate/nest';
import { type Change, encode, type Result, Store } from './store.js';

@Controller('keys')
export class StoreController {
  constructor(
    private readonly raft: RaftService<Result>,
    private readonly store: Store,
  ) {}

  @Get(':key')
  get(@Param('key') key: string) {
    return this.raft.node.read(() => ({ value: this.store.get(key) }));
  }

  @Put(':key/:value')
  set(@Param('key') key: string, @Param('value') value: string) {
    return this.#write({ type: 'set', key, value });
  }

  @Delete(':key')
  remove(@Param('key') key: string) {
    return this.#write({ type: 'remove', key });
  }

  async #write(change: Change) {
    return (await this.raft.node.propose(encode(change))).result;
  }
}
