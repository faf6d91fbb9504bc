import { Controller, Delete, Get, Param, Post, Put, Query } from '@nestjs/common';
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
import { withoutIdleTimeout } from '../http/connection.js';
import { clusterErrors, Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';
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
  constructor(private readonly locks: LockService) {}

  @Get('locks')
  @Endpoint(routes.listLocks, 'List held locks', { errors: clusterErrors })
  listLocks(
    @Context() context: HttpContext,
    @Query({ schema: routes.listLocks.query }) query: LocksQuery,
  ): Promise<LockList> {
    return this.locks.list(context, query);
  }

  @Get('locks/*')
  @Endpoint(routes.getLock, 'Read a lock', { errors: [404, ...errors] })
  @ApiName()
  getLock(
    @Context() context: HttpContext,
    @Param('*') name: string,
    @Query({ schema: routes.getLock.query }) query: ReadQuery,
  ): Promise<Lock> {
    return this.locks.get(context, name, query);
  }

  @Post('locks/*')
  @Endpoint(routes.acquireLock, 'Acquire a lock. A retry keeps its queue position', acquiring)
  @ApiName()
  acquireLock(
    @Context() context: HttpContext,
    @Param('*') name: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.acquireLock.query }) query: AcquireQuery,
  ): Promise<LockHolder> {
    return withoutIdleTimeout(context.request, this.locks.acquire(context, name, value, query));
  }

  @Put('locks/*')
  @Endpoint(routes.setLockValue, "Change a lock's value", settingValue)
  @ApiName()
  setLockValue(
    @Context() context: HttpContext,
    @Param('*') name: string,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setLockValue.query }) query: LockValueQuery,
  ): Promise<Written> {
    return this.locks.setValue(context, name, value, query);
  }

  @Delete('locks/*')
  @Endpoint(routes.releaseLock, 'Release a lock, or stop waiting', { errors })
  @ApiName()
  releaseLock(
    @Context() context: HttpContext,
    @Param('*') name: string,
    @Query({ schema: routes.releaseLock.query }) query: ReleaseQuery,
  ): Promise<LockReleased> {
    return this.locks.release(context, name, query);
  }

  @Delete('lock-holders/*')
  @Endpoint(routes.evictHolder, 'Force-release a lock', { errors })
  @ApiName()
  evictHolder(
    @Context() context: HttpContext,
    @Param('*') name: string,
    @Query({ schema: routes.evictHolder.query }) query: EvictQuery,
  ): Promise<Removed> {
    return this.locks.evict(context, name, query);
  }

  @Post('locks')
  @Endpoint(routes.acquireNamedLock, 'Acquire a lock (name in the query)', acquiring)
  acquireNamedLock(
    @Context() context: HttpContext,
    @Value() value: Uint8Array,
    @Query({ schema: routes.acquireNamedLock.query }) query: NamedAcquireQuery,
  ): Promise<LockHolder> {
    return this.acquireLock(context, query.name, value, query);
  }

  @Put('locks')
  @Endpoint(routes.setNamedLockValue, "Change a lock's value (name in the query)", settingValue)
  setNamedLockValue(
    @Context() context: HttpContext,
    @Value() value: Uint8Array,
    @Query({ schema: routes.setNamedLockValue.query }) query: NamedLockValueQuery,
  ): Promise<Written> {
    return this.setLockValue(context, query.name, value, query);
  }

  @Delete('locks')
  @Endpoint(routes.releaseNamedLock, 'Release a lock (name in the query)', { errors })
  releaseNamedLock(
    @Context() context: HttpContext,
    @Query({ schema: routes.releaseNamedLock.query }) query: NamedReleaseQuery,
  ): Promise<LockReleased> {
    return this.releaseLock(context, query.name, query);
  }

  @Delete('lock-holders')
  @Endpoint(routes.evictNamedHolder, 'Force-release a lock (name in the query)', { errors })
  evictNamedHolder(
    @Context() context: HttpContext,
    @Query({ schema: routes.evictNamedHolder.query }) query: NamedEvictQuery,
  ): Promise<Removed> {
    return this.evictHolder(context, query.name, query);
  }
}
