// This is a separate entry point, so that `quorate/nest` loads without BullMQ.

import {
  BullModule,
  type BullRootModuleOptions,
  getSharedConfigToken,
  type SharedBullAsyncConfiguration,
} from '@nestjs/bullmq';
import { type DynamicModule, type FactoryProvider, Module } from '@nestjs/common';
import { DiscoveryModule, DiscoveryService } from '@nestjs/core';
import type { BackendOptions } from '@quorate/bullmq';
import { checkNames } from '@quorate/client/internals';
import { plainOptions } from '@quorate/raft/internals';
import { Host } from '../hosts/host.js';
import { Connection, replaceRedis } from './connection.js';

/**
 * The options of `BullModule.forRoot`. An unknown option fails the startup. `connection` is
 * ignored, but one queue cannot have two connections with different Redis servers or databases.
 */
export interface QuorateBullOptions extends Partial<BullRootModuleOptions>, BackendOptions {
  /** The prefix of all queue keys, for a token that is scoped to this prefix. */
  readonly keyPrefix?: string | undefined;
}

/** The options of `BullModule.forRootAsync`. */
export interface QuorateBullAsyncOptions extends Omit<SharedBullAsyncConfiguration, 'useFactory'> {
  readonly useFactory?: FactoryProvider<Omit<QuorateBullOptions, 'extraOptions'>>['useFactory'];
}

/** Nest passes these on to each registered queue, although its type for `forRoot` lacks them. */
type QueueOnlyOption = 'sharedConnection' | 'forceDisconnectOnShutdown';

// The types of these lists make the compiler report an option that BullMQ or Nest adds.

const knownOptions = {
  keyPrefix: true,
  removeJobsWhenFull: true,
  backendFactory: true,
  blockingConnection: true,
  connection: true,
  defaultJobOptions: true,
  extraOptions: true,
  forceDisconnectOnShutdown: true,
  jobsAddedMetricAttributes: true,
  prefix: true,
  settings: true,
  sharedConnection: true,
  skipMetasUpdate: true,
  skipVersionCheck: true,
  skipWaitingForReady: true,
  streams: true,
  telemetry: true,
} satisfies Record<keyof QuorateBullOptions | QueueOnlyOption, true>;

const asyncOptionNames = Object.keys({
  extraOptions: true,
  extraProviders: true,
  imports: true,
  inject: true,
  useClass: true,
  useExisting: true,
  useFactory: true,
} satisfies Record<keyof QuorateBullAsyncOptions, true>);

/** Replaces `BullModule.forRoot`, and stores all BullMQ queues through the `Client` of `RaftModule`. */
@Module({})
export class QuorateBullModule {
  static forRoot(
    ...args: [options?: QuorateBullOptions] | [configKey: string, options: QuorateBullOptions]
  ): DynamicModule {
    const [configKey, options] = args.length === 2 ? args : [undefined, ...args];
    const { extraOptions = {}, ...shared } = plainOptions(options, knownOptions);
    return moduleOf(configKey, { extraOptions, useFactory: () => shared });
  }

  static forRootAsync(
    ...args:
      | [options: QuorateBullAsyncOptions]
      | [configKey: string, options: QuorateBullAsyncOptions]
  ): DynamicModule {
    return args.length === 2 ? moduleOf(...args) : moduleOf(undefined, ...args);
  }
}

/** Each registered queue injects the shared configuration, so Nest creates the queue only when the node is open. */
function moduleOf(configKey: string | undefined, options: QuorateBullAsyncOptions): DynamicModule {
  checkNames('QuorateBullModule.forRootAsync', options, asyncOptionNames);
  replaceRedis();
  const token = getSharedConfigToken(configKey);
  const givenKey = `given to Quorate for ${token}`;
  const configuration = {
    provide: token,
    inject: [getSharedConfigToken(givenKey), Host, DiscoveryService],
    useFactory(given: QuorateBullOptions, host: Host, discovery: DiscoveryService) {
      // With both modules, the import order would decide which configuration a queue gets.
      if (discovery.getProviders({ include: [BullModule] }).some((one) => one.token === token)) {
        throw new Error(
          'QuorateBullModule replaces BullModule.forRoot and forRootAsync. Move their options to it, and remove them.',
        );
      }
      checkNames('QuorateBullModule', given, Object.keys(knownOptions));
      const { keyPrefix, removeJobsWhenFull, ...shared } = plainOptions(given, knownOptions);
      const connection = new Connection(host, { keyPrefix, configKey, removeJobsWhenFull });
      return { ...shared, ...connection.optionsFor(shared.connection) };
    },
  };
  return {
    module: QuorateBullModule,
    global: true,
    imports: [
      DiscoveryModule,
      BullModule.forRootAsync(givenKey, options as SharedBullAsyncConfiguration),
    ],
    providers: [configuration],
    exports: [configuration],
  };
}
