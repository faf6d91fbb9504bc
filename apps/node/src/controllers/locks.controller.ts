import { Controller, Delete, Get, Inject, Param, Post, Put, Query, Req, Res } from '@nestjs/common';
import { ApiParam, ApiTags } from '@nestjs/swagger';
import type {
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
import { LockService } from '@quorate/services';
import { routes } from '@quorate/services/routes';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { Audit, withEnding } from '../access/audit.js';
import { withCaller } from '../access/caller.js';
import { Tokens } from '../access/tokens.js';
import { holdConnection } from '../http/connection-limit.js';
import { withoutIdleTimeout } from '../http/connection.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { withMemory } from '../http/request-memory.js';
import { Value, valueBodyUpTo } from '../http/value.js';

const ApiName = () =>
  ApiParam({ name: '*', description: '1 to 1024 bytes of UTF-8. It can contain slashes.' });
const body = valueBodyUpTo('4 KiB');
const errors = [413, ...clusterErrors] as const;
const acquiring = { body, errors: [404, 507, ...errors] } as const;
const settingValue = { body, errors: [507, ...errors] } as const;

/** Each write route has a variant with the lock name in the query, because a proxy may alter a path with `//` or `..`. */
@ApiTags('locks')
@Controller()
export class LocksController {
  constructor(
    private readonly locks: LockService,
    private readonly audit: Audit,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {}

  @Get('locks')
  @Endpoint(routes.listLocks, 'List held locks', { errors: clusterErrors })
  listLocks(
    @Query({ schema: routes.listLocks.query }) query: LocksQuery,
    @Req() request: FastifyRequest,
  ): Promise<LockList> {
    return this.locks.list(withMemory(request, query));
  }

  @Get('locks/*')
  @Endpoint(routes.getLock, 'Read a lock', { errors: [404, ...errors] })
  @ApiName()
  getLock(
    @Param('*') name: string,
    @Query({ schema: routes.getLock.query }) query: ReadQuery,
    @Req() request: FastifyRequest,
  ): Promise<Lock> {
    return this.locks.get(name, withMemory(request, query));
  }

  @Post('locks/*')
  @Endpoint(routes.acquireLock, 'Acquire a lock. A retry keeps its queue position', acquiring)
  @ApiName()
  acquireLock(
    @Param('*') name: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.acquireLock.query }) query: AcquireQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<LockHolder> {
    const { request } = reply;
    const isAbandoned = () =>
      !request.socket.readable || this.tokens?.mayStillLock(request.token, name) === false;
    const options = withCaller(request, query);
    const granted = this.locks.acquire(name, value, options, isAbandoned, holdConnection(reply));
    return withoutIdleTimeout(request, granted);
  }

  @Put('locks/*')
  @Endpoint(routes.setLockValue, "Change a lock's value", settingValue)
  @ApiName()
  setLockValue(
    @Param('*') name: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setLockValue.query }) query: LockValueQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.locks.setValue(name, value, withCaller(request, query));
  }

  @Delete('locks/*')
  @Endpoint(routes.releaseLock, 'Release a lock, or stop waiting', { errors })
  @ApiName()
  releaseLock(
    @Param('*') name: string,
    @Query({ schema: routes.releaseLock.query }) query: ReleaseQuery,
    @Req() request: FastifyRequest,
  ): Promise<LockReleased> {
    return this.audit.recordEnding(request, this.locks.release(name, withEnding(request, query)));
  }

  @Delete('lock-holders/*')
  @Endpoint(routes.evictHolder, 'Force-release a lock', { errors })
  @ApiName()
  evictHolder(
    @Param('*') name: string,
    @Query({ schema: routes.evictHolder.query }) query: EvictQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.locks.evict(name, withEnding(request, query));
  }

  @Post('locks')
  @Endpoint(routes.acquireNamedLock, 'Acquire a lock (name in the query)', acquiring)
  acquireNamedLock(
    @Value() value: Uint8Array,
    @Query({ schema: routes.acquireNamedLock.query }) query: NamedAcquireQuery,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<LockHolder> {
    return this.acquireLock(query.name, value, query, reply);
  }

  @Put('locks')
  @Endpoint(routes.setNamedLockValue, "Change a lock's value (name in the query)", settingValue)
  setNamedLockValue(
    @Value() value: Uint8Array,
    @Query({ schema: routes.setNamedLockValue.query }) query: NamedLockValueQuery,
    @Req() request: FastifyRequest,
  ): Promise<Written> {
    return this.setLockValue(query.name, value, query, request);
  }

  @Delete('locks')
  @Endpoint(routes.releaseNamedLock, 'Release a lock (name in the query)', { errors })
  releaseNamedLock(
    @Query({ schema: routes.releaseNamedLock.query }) query: NamedReleaseQuery,
    @Req() request: FastifyRequest,
  ): Promise<LockReleased> {
    return this.releaseLock(query.name, query, request);
  }

  @Delete('lock-holders')
  @Endpoint(routes.evictNamedHolder, 'Force-release a lock (name in the query)', { errors })
  evictNamedHolder(
    @Query({ schema: routes.evictNamedHolder.query }) query: NamedEvictQuery,
    @Req() request: FastifyRequest,
  ): Promise<Removed> {
    return this.evictHolder(query.name, query, request);
  }
}
