import { Controller, Delete, Get, Headers, Post, Query, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  GetQuery,
  maxKeyBytes,
  maxValueBytes,
  Removed,
  RemoveQuery,
  SetQuery,
  Written,
} from '@quorate/contract';
import { KvService, type RequestHeaders, writeOptions } from '@quorate/kv';
import type { FastifyReply } from 'fastify';
import { formBody } from '../http/bodies/form-body.js';
import { Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { ApiRead, ApiWrite, storedValue } from './descriptions.js';
import { sendValue } from './value.js';

/** In a form or in JSON, one byte of a key or value can take up to six bytes (`\u0001`). */
const formWithValue = formBody(6 * (maxValueBytes + maxKeyBytes));

/** The short forms, for example `/set?key=a&value=1`, with parameters in the query or in the body. */
@ApiTags('short forms')
@Controller()
export class FormsController {
  constructor(private readonly kv: KvService) {}

  @Post('set')
  @Endpoint({
    summary: 'Write a key',
    role: 'writer',
    body: formWithValue,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setByPost(
    @Query({ schema: SetQuery }) query: SetQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Written> {
    return this.kv.set(query.key, Buffer.from(query.value), writeOptions(query, headers));
  }

  @Get('set')
  @Endpoint({
    summary: 'Write a key',
    role: 'writer',
    body: formWithValue,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setByGet(
    @Query({ schema: SetQuery }) query: SetQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Written> {
    return this.setByPost(query, headers);
  }

  @Post('get')
  @Endpoint({ summary: 'Read a key', role: 'reader', body: formBody(), answer: storedValue })
  @ApiRead()
  async getByPost(
    @Query({ schema: GetQuery }) query: GetQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    sendValue(reply, query.key, await this.kv.get(query.key, withMemory(reply.request, query)));
  }

  @Get('get')
  @Endpoint({ summary: 'Read a key', role: 'reader', body: formBody(), answer: storedValue })
  @ApiRead()
  getByGet(
    @Query({ schema: GetQuery }) query: GetQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    return this.getByPost(query, reply);
  }

  @Post('remove')
  @Endpoint({ summary: 'Remove a key', role: 'writer', body: formBody(), answer: Removed })
  @ApiWrite()
  removeByPost(
    @Query({ schema: RemoveQuery }) query: RemoveQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Removed> {
    return this.kv.remove(query.key, writeOptions(query, headers));
  }

  @Get('remove')
  @Endpoint({ summary: 'Remove a key', role: 'writer', body: formBody(), answer: Removed })
  @ApiWrite()
  removeByGet(
    @Query({ schema: RemoveQuery }) query: RemoveQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Removed> {
    return this.removeByPost(query, headers);
  }

  @Delete('remove')
  @Endpoint({ summary: 'Remove a key', role: 'writer', body: formBody(), answer: Removed })
  @ApiWrite()
  removeByDelete(
    @Query({ schema: RemoveQuery }) query: RemoveQuery,
    @Headers() headers: RequestHeaders,
  ): Promise<Removed> {
    return this.removeByPost(query, headers);
  }
}
