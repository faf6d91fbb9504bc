import { type DynamicModule, Module } from '@nestjs/common';
import { APP_FILTER, APP_GUARD } from '@nestjs/core';
import { hasStore, type ServedNode } from '@quorate/embed/internals';
import { ClusterModule, type ServerParts } from './cluster.module.js';
import { ClusterGuard } from './cluster/cluster.guard.js';
import { AccessGuard } from './http/access.guard.js';
import { ErrorFilter } from './http/error-filter.js';
import { StoreModule } from './store.module.js';

/** The HTTP and WebSocket interfaces of one member of a cluster. */
@Module({
  providers: [
    // Guards run in this order, so only an authorised client learns the cluster id. `useExisting` shares each guard with the
    // channels, which call it directly.
    { provide: APP_GUARD, useExisting: AccessGuard },
    { provide: APP_GUARD, useExisting: ClusterGuard },
    { provide: APP_FILTER, useClass: ErrorFilter },
  ],
})
export class AppModule {
  static forRoot(parts: ServerParts, served: ServedNode): DynamicModule {
    const store = hasStore(served) ? [StoreModule.forRoot(served)] : [];
    return { module: AppModule, imports: [...store, ClusterModule.forRoot(parts, served)] };
  }
}
