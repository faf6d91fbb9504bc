import { FastifyAdapter, type NestFastifyApplication } from '@nestjs/platform-fastify';
import { Test } from '@nestjs/testing';
import { RAFT_OPTIONS } from 'quorate/nest';
import { inMemory } from 'quorate/raft';
import { AppModule } from './app.module.js';
import { Store } from './store.js';

test('a key can be removed only once', async () => {
  const module = await Test.createTestingModule({ imports: [AppModule] })
    .overrideProvider(RAFT_OPTIONS)
    .useFactory({ inject: [Store], factory: (stateMachine) => ({ ...inMemory(), stateMachine }) })
    .compile();
  const app = module.createNestApplication<NestFastifyApplication>(new FastifyAdapter());
  await app.init();

  await app.inject({ method: 'PUT', url: '/keys/greeting/hello' });
  const remove = () => app.inject({ method: 'DELETE', url: '/keys/greeting' });
  expect((await remove()).json()).toEqual({ previous: 'hello' });
  expect((await remove()).statusCode).toBe(404);
  await app.close();
}, 60_000);
