import { Controller, Delete, Get, Param, Post, Put, Query, Res } from '@nestjs/common';
import { ApiParam, ApiTags } from '@nestjs/swagger';
import type {
  DeleteQuery,
  KeysQuery,
  PrefixRemoved,
  PutQuery,
  ReadQuery,
  Removed,
  RemoveKeysQuery,
  Touched,
  TouchKeyQuery,
  TouchQuery,
  WriteKeyQuery,
  Written,
} from '@quorate/contract';
import { bytesIn, encodeKeyList, KvService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyReply } from 'fastify';
import { Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';
import { LargeResponses } from '../http/large-responses.js';
import { sendValue, Value, valueBody } from '../http/value.js';
import { ApiRead, ApiWrite, keyInPath, keysOrValue, storedValue } from '../openapi/descriptions.js';

const setting = { body: valueBody, errors: [507] } as const;

/** The key is the decoded rest of the path (`*`), or the query parameter `key` if a URL path cannot express it. */
@ApiTags('keys')
@Controller()
export class KeysController {
  constructor(
    private readonly kv: KvService,
    private readonly answers: LargeResponses,
  ) {}

  @Post('touch/*')
  @Endpoint(routes.touchKey, "Set a key's TTL or lease", { errors: [507] })
  @ApiParam(keyInPath)
  @ApiWrite()
  touchKey(
    @Context() context: HttpContext,
    @Param('*') key: string,
    @Query({ schema: routes.touchKey.query }) query: TouchQuery,
  ): Promise<Touched> {
    return this.kv.touch(context, key, query);
  }

  @Post('touch')
  @Endpoint(routes.touchNamedKey, "Set a key's TTL or lease (key in the query)", { errors: [507] })
  @ApiWrite()
  touchNamedKey(
    @Context() context: HttpContext,
    @Query({ schema: routes.touchNamedKey.query }) query: TouchKeyQuery,
  ): Promise<Touched> {
    return this.touchKey(context, query.key, query);
  }

  @Get('kv/*')
  @Endpoint(routes.getKey, 'Read a key', { answer: storedValue })
  @ApiParam(keyInPath)
  @ApiRead()
  async getKey(
    @Context() context: HttpContext,
    @Param('*') key: string,
    @Query({ schema: routes.getKey.query }) query: ReadQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    sendValue(reply, key, await this.kv.get(context, key, query));
  }

  @Put('kv/*')
  @Endpoint(routes.setKey, 'Write a key', setting)
  @ApiParam(keyInPath)
  @ApiWrite()
  setKey(
    @Context() context: HttpContext,
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setKey.query }) query: PutQuery,
  ): Promise<Written> {
    return this.kv.set(context, key, value, query);
  }

  @Post('kv/*')
  @Endpoint(routes.setKeyByPost, 'Write a key with POST', setting)
  @ApiParam(keyInPath)
  @ApiWrite()
  setKeyByPost(
    @Context() context: HttpContext,
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setKeyByPost.query }) query: PutQuery,
  ): Promise<Written> {
    return this.setKey(context, key, value, query);
  }

  @Delete('kv/*')
  @Endpoint(routes.removeKey, 'Remove a key')
  @ApiParam(keyInPath)
  @ApiWrite()
  removeKey(
    @Context() context: HttpContext,
    @Param('*') key: string,
    @Query({ schema: routes.removeKey.query }) query: DeleteQuery,
  ): Promise<Removed> {
    return this.kv.remove(context, key, query);
  }

  @Get('kv')
  @Endpoint(routes.listKeys, 'List, search or count keys', { answer: keysOrValue })
  @ApiRead()
  async listKeys(
    @Context() context: HttpContext,
    @Query({ schema: routes.listKeys.query }) query: KeysQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    if (query.key !== undefined) return this.getKey(context, query.key, query, reply);
    const { found, headers } = await this.kv.find(context, query);
    void reply.headers(headers);
    const encode = () => ('more' in found ? encodeKeyList(found) : JSON.stringify(found));
    await this.answers.send(reply, { valueBytes: bytesIn(found), encode });
  }

  @Put('kv')
  @Endpoint(routes.setNamedKey, 'Write a key (key in the query)', setting)
  @ApiWrite()
  setNamedKey(
    @Context() context: HttpContext,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setNamedKey.query }) query: WriteKeyQuery,
  ): Promise<Written> {
    return this.kv.set(context, query.key, value, query);
  }

  @Post('kv')
  @Endpoint(routes.setNamedKeyByPost, 'Write a key with POST (key in the query)', setting)
  @ApiWrite()
  setNamedKeyByPost(
    @Context() context: HttpContext,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setNamedKeyByPost.query }) query: WriteKeyQuery,
  ): Promise<Written> {
    return this.setNamedKey(context, value, query);
  }

  @Delete('kv')
  @Endpoint(routes.removeKeys, 'Remove up to 1,000 keys')
  @ApiWrite()
  removeKeys(
    @Context() context: HttpContext,
    @Query({ schema: routes.removeKeys.query }) query: RemoveKeysQuery,
  ): Promise<Removed | PrefixRemoved> {
    return this.kv.removeSelected(context, query);
  }
}
