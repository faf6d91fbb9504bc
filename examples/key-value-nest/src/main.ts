import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { RaftService } from 'quorate/nest';
import { AppModule } from './app.module.js';

const app = await NestFactory.create(AppModule, new FastifyAdapter());
await app.init();
await app.get(RaftService).ready();
app.enableShutdownHooks(['SIGINT', 'SIGTERM', 'SIGHUP']);
await app.listen(process.env.PORT ?? 3000, '127.0.0.1');
console.log(`listening at ${await app.getUrl()}, pid ${process.pid}`);
