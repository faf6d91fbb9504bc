import { Controller, Delete, Get, Headers, Param, Post } from '@nestjs/common';
import { Client } from 'quorate/nest';
import { Stock } from './stock.js';

@Controller('stock/:sku')
export class StockController {
  constructor(
    private readonly stock: Stock,
    private readonly db: Client,
  ) {}

  @Get()
  count(@Param('sku') sku: string) {
    return this.stock.read((state) => state[sku] ?? 0);
  }

  /** With a key, a client that got no answer can repeat its request at any replica. */
  @Post()
  add(@Param('sku') sku: string, @Headers('idempotency-key') key?: string) {
    return this.stock.withKey(key).add(sku, 1);
  }

  @Delete()
  take(@Param('sku') sku: string) {
    return this.stock.take(sku, 1);
  }

  /** An action cannot wait for a supplier. The lock keeps two replicas from ordering the same article. */
  @Post('refill')
  refill(@Param('sku') sku: string) {
    return this.db.lock(`refill/${sku}`, async ({ fence }) => {
      const count = await this.count(sku);
      if (count > 0) return count;
      // The fence refuses the action if this replica has lost the lock meanwhile.
      return this.stock.with({ fence }).add(sku, await orderFromSupplier());
    });
  }
}

/** A real application would call another system. */
async function orderFromSupplier() {
  return 10;
}
