import { Controller, Delete, Get, Headers, Param, Post, Put, Query, Res } from '@nestjs/common';
import { ApiParam, ApiTags } from '@nestjs/swagger';
import { DeleteQuery, PutQuery, ReadQuery, Removed, Written } from '@quorate/contract';
import { KvService, type RequestHeaders, writeOptions } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { ApiRead, ApiWrite, keyInPath, storedValue } from './descriptions.js';
import { sendValue, Value, valueBody } from './value.js';

/** One key. `*` is everything after `/kv/`, decoded. */
@ApiTags('keys')
@ApiParam(keyInPath)
@Controller('kv')
export class KeyController {
  constructor(private readonly kv: KvService) {}

  @Get('*')
  @Endpoint({ summary: 'Read a key', role: 'reader', answer: storedValue })
  @ApiRead()
  async getKey(
    @Param('*') key: string,
    @Query({ schema: ReadQuery }) query: ReadQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    sendValue(reply, key, await this.kv.get(key, withMemory(reply.request, query)));
  }

  @Put('*')
  @Endpoint({
    summary: 'Write a key',
    role: 'writer',
    body: valueBody,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setKey(
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: PutQuery }) query: PutQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Written> {
    return this.kv.set(key, value, writeOptions(query, headers));
  }

  @Post('*')
  @Endpoint({
    summary: 'Write a key with curl -d',
    role: 'writer',
    body: valueBody,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setKeyByPost(
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: PutQuery }) query: PutQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Written> {
    return this.setKey(key, value, query, headers);
  }

  @Delete('*')
  @Endpoint({ summary: 'Remove a key', role: 'writer', answer: Removed })
  @ApiWrite()
  removeKey(
    @Param('*') key: string,
    @Query({ schema: DeleteQuery }) query: DeleteQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Removed> {
    return this.kv.remove(key, writeOptions(query, headers));
  }
}
