import { ConflictException } from '@nestjs/common';
import { Replicated } from 'quorate/nest';

export class Stock extends Replicated(
  {} as Record<string, number>,
  {
    add: (state, sku: string, n: number) => (state[sku] = (state[sku] ?? 0) + n),
    take(state, sku: string, n: number) {
      if ((state[sku] ?? 0) < n) throw new ConflictException(`Too few of ${sku} are in stock.`);
      return (state[sku] -= n);
    },
  },
  { name: 'stock' },
) {}
