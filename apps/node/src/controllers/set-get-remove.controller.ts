import { Controller, Delete, Get, Post, Query, Req, Res, UseFilters } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  type GetQuery,
  maxKeyBytes,
  maxValueBytes,
  type Removed,
  type RemoveQuery,
  type SetQuery,
  type Written,
} from '@quorate/contract';
import { KvService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { writeOptionsOf } from '../access/caller.js';
import { formBody } from '../http/bodies.js';
import { ConfirmationPage } from '../http/confirmation-page.js';
import { Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { sendValue } from '../http/value.js';
import { ApiRead, ApiWrite, storedValue } from '../openapi/descriptions.js';

/** In a form or in JSON, one byte of a key or value can take up to six bytes (`\u0001`). */
const setting = { body: formBody(6 * (maxValueBytes + maxKeyBytes)), errors: [507] } as const;
const getting = { answer: storedValue };

/** The short forms, for example `/set?key=a&value=1`, with parameters in the query or in the body. */
@ApiTags('short forms')
@Controller()
export class SetGetRemoveController {
  constructor(private readonly kv: KvService) {}

  @Post('set')
  @Endpoint(routes.setByPost, 'Write a key', setting)
  @ApiWrite()
  setByPost(
    @Query({ schema: routes.setByPost.query }) query: SetQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.kv.set(query.key, Buffer.from(query.value), writeOptionsOf(request, query));
  }

  @Get('set')
  @Endpoint(routes.setByGet, 'Write a key', setting)
  @UseFilters(new ConfirmationPage('Set this key', routes.setByGet.query))
  @ApiWrite()
  setByGet(
    @Query({ schema: routes.setByGet.query }) query: SetQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setByPost(query, request);
  }

  @Post('get')
  @Endpoint(routes.getByPost, 'Read a key', getting)
  @ApiRead()
  async getByPost(
    @Query({ schema: routes.getByPost.query }) query: GetQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    sendValue(reply, query.key, await this.kv.get(query.key, withMemory(reply.request, query)));
  }

  @Get('get')
  @Endpoint(routes.getByGet, 'Read a key', getting)
  @ApiRead()
  getByGet(
    @Query({ schema: routes.getByGet.query }) query: GetQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    return this.getByPost(query, reply);
  }

  @Post('remove')
  @Endpoint(routes.removeByPost, 'Remove a key')
  @ApiWrite()
  removeByPost(
    @Query({ schema: routes.removeByPost.query }) query: RemoveQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.kv.remove(query.key, writeOptionsOf(request, query));
  }

  @Get('remove')
  @Endpoint(routes.removeByGet, 'Remove a key')
  @UseFilters(new ConfirmationPage('Remove this key', routes.removeByGet.query))
  @ApiWrite()
  removeByGet(
    @Query({ schema: routes.removeByGet.query }) query: RemoveQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.removeByPost(query, request);
  }

  @Delete('remove')
  @Endpoint(routes.removeByDelete, 'Remove a key')
  @ApiWrite()
  removeByDelete(
    @Query({ schema: routes.removeByDelete.query }) query: RemoveQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.removeByPost(query, request);
  }
}
