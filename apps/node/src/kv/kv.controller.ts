import { Controller, Delete, Get, Post, Put, Query, Req, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  KeysQuery,
  PrefixRemoved,
  Removed,
  RemoveKeysQuery,
  WriteKeyQuery,
  Written,
} from '@quorate/contract';
import { Log } from '@quorate/embed/internals';
import { bytesIn, encodeKeyList, KvService } from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { writeOptionsOf } from '../access/caller.js';
import { Endpoint } from '../http/endpoint.js';
import { LargeAnswers } from '../http/large-answers.js';
import { withMemory } from '../http/request-memory.js';
import { ApiRead, ApiWrite, keysOrValue } from './descriptions.js';
import { sendValue, Value, valueBody } from './value.js';

/** Date since which removing all keys by an empty prefix is deprecated, in the format of RFC 9745. */
const EMPTY_PREFIX_DEPRECATED = '@1797811200';

/** Queries over many keys. A single key can be named by the parameter `key` if its name is impossible in a path. */
@ApiTags('keys')
@Controller('kv')
export class KvController {
  constructor(
    private readonly kv: KvService,
    private readonly answers: LargeAnswers,
    private readonly log: Log,
    private readonly audit: Audit,
  ) {}

  @Get()
  @Endpoint({
    summary: 'List, search or count keys',
    role: 'reader',
    limited: 'checked',
    answer: keysOrValue,
  })
  @ApiRead()
  async listKeys(
    @Query({ schema: KeysQuery }) query: KeysQuery,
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

  @Put()
  @Endpoint({
    summary: 'Write the key in the query',
    role: 'writer',
    limited: 'checked',
    body: valueBody,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setNamedKey(
    @Value() value: Uint8Array,
    @Query({ schema: WriteKeyQuery }) query: WriteKeyQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.kv.set(query.key, value, writeOptionsOf(request, query));
  }

  @Post()
  @Endpoint({
    summary: 'Write the key in the query with curl -d',
    role: 'writer',
    limited: 'checked',
    body: valueBody,
    answer: Written,
    errors: [507],
  })
  @ApiWrite()
  setNamedKeyByPost(
    @Value() value: Uint8Array,
    @Query({ schema: WriteKeyQuery }) query: WriteKeyQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setNamedKey(value, query, request);
  }

  @Delete()
  @Endpoint({
    summary: 'Remove up to 1,000 keys',
    role: 'writer',
    limited: 'checked',
    answer: PrefixRemoved.or(Removed),
  })
  @ApiWrite()
  removeKeys(
    @Query({ schema: RemoveKeysQuery }) query: RemoveKeysQuery,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Removed | PrefixRemoved> {
    const options = writeOptionsOf(request, query);
    if (query.prefix === '' && query.all !== true) {
      void reply.header('deprecation', EMPTY_PREFIX_DEPRECATED);
      this.log.warn(
        'removing all keys because the prefix is empty. This is deprecated: use DELETE /kv?all=true',
      );
    }
    const removal = this.kv.removeSelected(query, options);
    return query.key === undefined ? this.audit.record(request, removal) : removal;
  }
}
