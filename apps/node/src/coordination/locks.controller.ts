import { Controller, Delete, Get, Inject, Param, Post, Put, Query, Req, Res } from '@nestjs/common';
import { ApiParam, ApiTags } from '@nestjs/swagger';
import {
  AcquireQuery,
  EvictQuery,
  Lock,
  LockHolder,
  LockList,
  LockReleased,
  LocksQuery,
  LockValueQuery,
  NamedAcquireQuery,
  NamedEvictQuery,
  NamedLockValueQuery,
  NamedReleaseQuery,
  ReadQuery,
  ReleaseQuery,
  Removed,
  Written,
} from '@quorate/contract';
import { LockService, mayWrite } from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit, withEnding } from '../access/audit.js';
import { withCaller } from '../access/caller.js';
import { includes } from '../access/roles.js';
import { Tokens } from '../access/tokens.js';
import { clusterErrors } from '../http/api-errors.js';
import { Endpoint } from '../http/endpoint.js';
import { withoutIdleTimeout } from '../http/idle-timeout.js';
import { holdConnection } from '../http/lasting.guard.js';
import { withMemory } from '../http/request-memory.js';
import { Value, valueBodyUpTo } from '../kv/value.js';

const ApiName = () =>
  ApiParam({ name: '*', description: '1 to 1024 bytes of UTF-8. It can contain slashes.' });
const body = valueBodyUpTo('4 KiB');
const errors = [413, ...clusterErrors] as const;

/** Each change also takes the name in the query, because a proxy may alter a path with `//` or `..`. */
@ApiTags('locks')
@Controller()
export class LocksController {
  constructor(
    private readonly locks: LockService,
    private readonly audit: Audit,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {}

  @Get('locks')
  @Endpoint({
    summary: 'List held locks',
    role: 'reader',
    limited: 'checked',
    answer: LockList,
    errors: clusterErrors,
  })
  listLocks(
    @Query({ schema: LocksQuery }) query: LocksQuery,
    @Req() request: FastifyRequest,
  ): Promise<LockList> {
    return this.locks.list(withMemory(request, query));
  }

  @Get('locks/*')
  @Endpoint({
    summary: 'Read a lock',
    role: 'reader',
    limited: 'checked',
    answer: Lock,
    errors: [404, ...errors],
  })
  @ApiName()
  getLock(
    @Param('*') name: string,
    @Query({ schema: ReadQuery }) query: ReadQuery,
    @Req() request: FastifyRequest,
  ): Promise<Lock> {
    return this.locks.get(name, withMemory(request, query));
  }

  @Post('locks/*')
  @Endpoint({
    summary: 'Wait for a lock. A repeated request keeps its place',
    role: 'writer',
    limited: 'checked',
    body,
    answer: LockHolder,
    errors: [404, 507, ...errors],
  })
  @ApiName()
  acquireLock(
    @Param('*') name: string,
    @Value() value: Uint8Array,
    @Query({ schema: AcquireQuery }) query: AcquireQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<LockHolder> {
    const { request } = reply;
    let token = request.token ?? null;
    const isAbandoned = () => {
      if (!request.socket.readable) return true;
      if (this.tokens === null) return false;
      // The tokens file can change during the wait. The request that repeats this one then gets the refusal.
      token &&= this.tokens.present(token);
      return token === null || !includes(token.role, 'writer') || !mayWrite(token, name);
    };
    return withoutIdleTimeout(
      request,
      this.locks.acquire(
        name,
        value,
        withCaller(request, query),
        isAbandoned,
        holdConnection(reply),
      ),
    );
  }

  @Put('locks/*')
  @Endpoint({
    summary: "Change a lock's value",
    role: 'writer',
    limited: 'checked',
    body,
    answer: Written,
    errors: [507, ...errors],
  })
  @ApiName()
  setLockValue(
    @Param('*') name: string,
    @Value() value: Uint8Array,
    @Query({ schema: LockValueQuery }) query: LockValueQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.locks.setValue(name, value, withCaller(request, query));
  }

  @Delete('locks/*')
  @Endpoint({
    summary: 'Release a lock, or stop waiting',
    role: 'writer',
    limited: 'checked',
    answer: LockReleased,
    errors,
  })
  @ApiName()
  releaseLock(
    @Param('*') name: string,
    @Query({ schema: ReleaseQuery }) query: ReleaseQuery,
    @Req() request: FastifyRequest,
  ): Promise<LockReleased> {
    return this.audit.recordEnding(request, this.locks.release(name, withEnding(request, query)));
  }

  @Delete('lock-holders/*')
  @Endpoint({ summary: 'Take a lock from its holder', role: 'operator', answer: Removed, errors })
  @ApiName()
  evictHolder(
    @Param('*') name: string,
    @Query({ schema: EvictQuery }) query: EvictQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.locks.evict(name, withEnding(request, query));
  }

  @Post('locks')
  @Endpoint({
    summary: 'Wait for the lock in the query',
    role: 'writer',
    limited: 'checked',
    body,
    answer: LockHolder,
    errors: [404, 507, ...errors],
  })
  acquireNamedLock(
    @Value() value: Uint8Array,
    @Query({ schema: NamedAcquireQuery }) query: NamedAcquireQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<LockHolder> {
    return this.acquireLock(query.name, value, query, reply);
  }

  @Put('locks')
  @Endpoint({
    summary: 'Change the value of the lock in the query',
    role: 'writer',
    limited: 'checked',
    body,
    answer: Written,
    errors: [507, ...errors],
  })
  setNamedLockValue(
    @Value() value: Uint8Array,
    @Query({ schema: NamedLockValueQuery }) query: NamedLockValueQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setLockValue(query.name, value, query, request);
  }

  @Delete('locks')
  @Endpoint({
    summary: 'Release the lock in the query',
    role: 'writer',
    limited: 'checked',
    answer: LockReleased,
    errors,
  })
  releaseNamedLock(
    @Query({ schema: NamedReleaseQuery }) query: NamedReleaseQuery,
    @Req() request: FastifyRequest,
  ): Promise<LockReleased> {
    return this.releaseLock(query.name, query, request);
  }

  @Delete('lock-holders')
  @Endpoint({
    summary: 'Take the lock in the query from its holder',
    role: 'operator',
    answer: Removed,
    errors,
  })
  evictNamedHolder(
    @Query({ schema: NamedEvictQuery }) query: NamedEvictQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.evictHolder(query.name, query, request);
  }
}
