import { Injectable } from '@nestjs/common';
import { Cron } from '@nestjs/schedule';
import { OncePerCluster } from 'quorate/nest';
import { Stock } from './stock.js';

@Injectable()
export class Report {
  constructor(private readonly stock: Stock) {}

  @Cron(process.env.REPORT_CRON ?? '0 * * * *')
  @OncePerCluster('report')
  async print() {
    console.log('In stock:', await this.stock.read((state) => state));
  }
}
