import 'reflect-metadata';
import { Body, Controller, Get, Module, Param, Put } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { FastifyAdapter } from '@nestjs/platform-fastify';
import { value } from '../load/load.js';

/** The least that a Nest route must do for a request. It stores nothing, and waits for nothing. */
@Controller('kv')
class EmptyController {
  @Get('*')
  get(@Param('*') _key: string): string {
    return value;
  }

  @Put('*')
  set(@Param('*') _key: string, @Body() _value: Buffer): object {
    return { index: 1, term: 1 };
  }
}

@Module({ controllers: [EmptyController] })
// oxlint-disable-next-line typescript/no-extraneous-class
class EmptyModule {}

const adapter = new FastifyAdapter({ skipMiddie: true });
const app = await NestFactory.create(EmptyModule, adapter, { logger: false, bodyParser: false });
adapter.getInstance().addContentTypeParser('*', { parseAs: 'buffer' }, (_request, body, done) => {
  done(null, body);
});
app.useGlobalGuards({ canActivate: () => true });
await app.listen(Number(process.argv[2]), '127.0.0.1');
process.on('disconnect', () => process.exit(0));
