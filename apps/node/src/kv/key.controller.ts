import { Controller, Delete, Get, Param, Post, Put, Query, Req, Res } from '@nestjs/common';
import { ApiParam, ApiTags } from '@nestjs/swagger';
import { DeleteQuery, PutQuery, ReadQuery, Removed, Written } from '@quorate/contract';
import { KvService } from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { writeOptionsOf } from '../access/caller.js';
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
  @Endpoint({ summary: 'Read a key', role: 'reader', limited: 'checked', answer: storedValue })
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
    limited: 'checked',
    body: valueBody,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setKey(
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: PutQuery }) query: PutQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.kv.set(key, value, writeOptionsOf(request, query));
  }

  @Post('*')
  @Endpoint({
    summary: 'Write a key with curl -d',
    role: 'writer',
    limited: 'checked',
    body: valueBody,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setKeyByPost(
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: PutQuery }) query: PutQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setKey(key, value, query, request);
  }

  @Delete('*')
  @Endpoint({ summary: 'Remove a key', role: 'writer', limited: 'checked', answer: Removed })
  @ApiWrite()
  removeKey(
    @Param('*') key: string,
    @Query({ schema: DeleteQuery }) query: DeleteQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.kv.remove(key, writeOptionsOf(request, query));
  }
}
