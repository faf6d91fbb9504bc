import { Controller, Delete, Get, Post, Query, Req, Res } from '@nestjs/common';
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
import { KvService } from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { writeOptionsOf } from '../access/caller.js';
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
    limited: 'checked',
    body: formWithValue,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setByPost(
    @Query({ schema: SetQuery }) query: SetQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.kv.set(query.key, Buffer.from(query.value), writeOptionsOf(request, query));
  }

  @Get('set')
  @Endpoint({
    summary: 'Write a key',
    role: 'writer',
    limited: 'checked',
    body: formWithValue,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setByGet(
    @Query({ schema: SetQuery }) query: SetQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setByPost(query, request);
  }

  @Post('get')
  @Endpoint({
    summary: 'Read a key',
    role: 'reader',
    limited: 'checked',
    body: formBody(),
    answer: storedValue,
  })
  @ApiRead()
  async getByPost(
    @Query({ schema: GetQuery }) query: GetQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    sendValue(reply, query.key, await this.kv.get(query.key, withMemory(reply.request, query)));
  }

  @Get('get')
  @Endpoint({
    summary: 'Read a key',
    role: 'reader',
    limited: 'checked',
    body: formBody(),
    answer: storedValue,
  })
  @ApiRead()
  getByGet(
    @Query({ schema: GetQuery }) query: GetQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    return this.getByPost(query, reply);
  }

  @Post('remove')
  @Endpoint({
    summary: 'Remove a key',
    role: 'writer',
    limited: 'checked',
    body: formBody(),
    answer: Removed,
  })
  @ApiWrite()
  removeByPost(
    @Query({ schema: RemoveQuery }) query: RemoveQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.kv.remove(query.key, writeOptionsOf(request, query));
  }

  @Get('remove')
  @Endpoint({
    summary: 'Remove a key',
    role: 'writer',
    limited: 'checked',
    body: formBody(),
    answer: Removed,
  })
  @ApiWrite()
  removeByGet(
    @Query({ schema: RemoveQuery }) query: RemoveQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.removeByPost(query, request);
  }

  @Delete('remove')
  @Endpoint({
    summary: 'Remove a key',
    role: 'writer',
    limited: 'checked',
    body: formBody(),
    answer: Removed,
  })
  @ApiWrite()
  removeByDelete(
    @Query({ schema: RemoveQuery }) query: RemoveQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.removeByPost(query, request);
  }
}
