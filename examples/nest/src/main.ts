import { NestFactory } from '@nestjs/core';
import { RaftService } from 'quorate/nest';
import { QuorateIoAdapter } from 'quorate/nest/socket.io';
import { AppModule } from './app.module.js';

async function bootstrap() {
  const app = await NestFactory.create(AppModule);
  app.useWebSocketAdapter(new QuorateIoAdapter(app));
  await app.get(RaftService).ready();
  app.enableShutdownHooks();
  await app.listen(process.env.PORT ?? 3000, '127.0.0.1');
}
void bootstrap();
