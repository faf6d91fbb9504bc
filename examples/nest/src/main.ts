import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ScheduleModule } from '@nestjs/schedule';
import { RaftModule } from 'quorate/nest';
import { Report } from './report';
import { Stock } from './stock';
import { StockController } from './stock.controller';

@Module({
  imports: [RaftModule.forRoot({ state: Stock }), ScheduleModule.forRoot()],
  controllers: [StockController],
  providers: [Report],
})
class AppModule {}

async function bootstrap() {
  const app = await NestFactory.create(AppModule);
  app.enableShutdownHooks();
  await app.listen(process.env.PORT ?? 3000, '127.0.0.1');
}
void bootstrap();
