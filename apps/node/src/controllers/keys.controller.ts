import { Controller, Delete, Get, Param, Post, Put, Query, Req, Res } from '@nestjs/common';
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
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { writeOptionsOf } from '../access/caller.js';
import { Endpoint } from '../http/endpoint.js';
import { LargeResponses } from '../http/large-responses.js';
import { withMemory } from '../http/request-memory.js';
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
    private readonly audit: Audit,
  ) {}

  @Post('touch/*')
  @Endpoint(routes.touchKey, "Set a key's TTL or lease", { errors: [507] })
  @ApiParam(keyInPath)
  @ApiWrite()
  touchKey(
    @Param('*') key: string,
    @Query({ schema: routes.touchKey.query }) query: TouchQuery,
    @Req() request: FastifyRequest,
  ): Promise<Touched> {
    return this.kv.touch(key, writeOptionsOf(request, query));
  }

  @Post('touch')
  @Endpoint(routes.touchNamedKey, "Set a key's TTL or lease (key in the query)", { errors: [507] })
  @ApiWrite()
  touchNamedKey(
    @Query({ schema: routes.touchNamedKey.query }) query: TouchKeyQuery,
    @Req() request: FastifyRequest,
  ): Promise<Touched> {
    return this.touchKey(query.key, query, request);
  }

  @Get('kv/*')
  @Endpoint(routes.getKey, 'Read a key', { answer: storedValue })
  @ApiParam(keyInPath)
  @ApiRead()
  async getKey(
    @Param('*') key: string,
    @Query({ schema: routes.getKey.query }) query: ReadQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    sendValue(reply, key, await this.kv.get(key, withMemory(reply.request, query)));
  }

  @Put('kv/*')
  @Endpoint(routes.setKey, 'Write a key', setting)
  @ApiParam(keyInPath)
  @ApiWrite()
  setKey(
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setKey.query }) query: PutQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.kv.set(key, value, writeOptionsOf(request, query));
  }

  @Post('kv/*')
  @Endpoint(routes.setKeyByPost, 'Write a key with POST', setting)
  @ApiParam(keyInPath)
  @ApiWrite()
  setKeyByPost(
    @Param('*') key: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setKeyByPost.query }) query: PutQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setKey(key, value, query, request);
  }

  @Delete('kv/*')
  @Endpoint(routes.removeKey, 'Remove a key')
  @ApiParam(keyInPath)
  @ApiWrite()
  removeKey(
    @Param('*') key: string,
    @Query({ schema: routes.removeKey.query }) query: DeleteQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.kv.remove(key, writeOptionsOf(request, query));
  }

  @Get('kv')
  @Endpoint(routes.listKeys, 'List, search or count keys', { answer: keysOrValue })
  @ApiRead()
  async listKeys(
    @Query({ schema: routes.listKeys.query }) query: KeysQuery,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    const options = withMemory(reply.request, query);
    if (query.key !== undefined) {
      sendValue(reply, query.key, await this.kv.get(query.key, options));
      return;
    }
    const { found, headers } = await this.kv.find(options);
    void reply.headers(headers);
    const encode = () => ('more' in found ? encodeKeyList(found) : JSON.stringify(found));
    await this.answers.send(reply, { valueBytes: bytesIn(found), encode });
  }

  @Put('kv')
  @Endpoint(routes.setNamedKey, 'Write a key (key in the query)', setting)
  @ApiWrite()
  setNamedKey(
    @Value() value: Uint8Array,
    @Query({ schema: routes.setNamedKey.query }) query: WriteKeyQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.kv.set(query.key, value, writeOptionsOf(request, query));
  }

  @Post('kv')
  @Endpoint(routes.setNamedKeyByPost, 'Write a key with POST (key in the query)', setting)
  @ApiWrite()
  setNamedKeyByPost(
    @Value() value: Uint8Array,
    @Query({ schema: routes.setNamedKeyByPost.query }) query: WriteKeyQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setNamedKey(value, query, request);
  }

  @Delete('kv')
  @Endpoint(routes.removeKeys, 'Remove up to 1,000 keys')
  @ApiWrite()
  removeKeys(
    @Query({ schema: routes.removeKeys.query }) query: RemoveKeysQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed | PrefixRemoved> {
    const removal = this.kv.removeSelected(query, writeOptionsOf(request, query));
    return query.key === undefined ? this.audit.record(request, removal) : removal;
  }
}
