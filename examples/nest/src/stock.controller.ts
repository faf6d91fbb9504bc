import { Controller, Delete, Get, Headers, Param, Post } from '@nestjs/common';
import { Stock } from './stock';

@Controller('stock/:sku')
export class StockController {
  constructor(private readonly stock: Stock) {}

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
}
