import { type MiddlewareConsumer, Module, type NestModule } from '@nestjs/common';
import { ScheduleModule } from '@nestjs/schedule';
import { ThrottlerModule } from '@nestjs/throttler';
import session from 'express-session';
import { Client, RaftModule } from 'quorate/nest';
import { serve } from 'quorate/server';
import { sessionStore, throttlerStorage } from 'quorate/stores';
import { Bookings } from './bookings.js';
import { BookingsController } from './bookings.controller.js';
import { LoginController } from './login.controller.js';
import { OrdersController } from './orders.controller.js';
import { OrdersGateway } from './orders.gateway.js';
import { Report } from './report.js';
import { Stock } from './stock.js';
import { StockController } from './stock.controller.js';

const secret = process.env.SESSION_SECRET ?? 'only for trying the example';
const throttlers = [{ ttl: 60_000, limit: 10 }];

@Module({
  imports: [
    RaftModule.forRoot({ store: true, server: serve() }),
    RaftModule.forFeature([Stock, Bookings]),
    ThrottlerModule.forRootAsync({
      inject: [Client],
      useFactory: (db: Client) => ({ throttlers, storage: throttlerStorage(db) }),
    }),
    ScheduleModule.forRoot(),
  ],
  controllers: [BookingsController, LoginController, OrdersController, StockController],
  providers: [OrdersGateway, Report],
})
export class AppModule implements NestModule {
  constructor(private readonly db: Client) {}

  configure(consumer: MiddlewareConsumer) {
    const store = sessionStore(this.db, session);
    consumer
      .apply(session({ store, secret, resave: false, saveUninitialized: false }))
      .forRoutes(LoginController, BookingsController);
  }
}
