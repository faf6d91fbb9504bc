import { type DynamicModule, type FactoryProvider, Module } from '@nestjs/common';
import { inMemory } from '@quorate/raft';
import { plainOptions } from '@quorate/raft/internals';
import { ClusterJobs } from './jobs/cluster-jobs.js';
import { lifecycleParts } from './lifecycle/lifecycle.js';
import { NodeHost } from './lifecycle/node-host.js';
import {
  type ApplicationOptions,
  type Options,
  RAFT_OPTIONS,
  type StateClass,
  type StateOptions,
} from './options.js';
import { RaftErrorFilter } from './raft-error.filter.js';
import { RaftService } from './raft.service.js';

interface WithState {
  /** All modules can inject this class. Default: an empty state, which is enough for `OncePerCluster`. */
  readonly state?: StateClass | undefined;
}

/** Creates the options of the node from other providers. */
export interface RaftModuleOptions<Result>
  extends
    WithState,
    Pick<FactoryProvider<Options<Result>>, 'useFactory' | 'inject'>,
    Pick<DynamicModule, 'imports'> {}

type HostFactory = (
  ...args: ConstructorParameters<typeof NodeHost>
) => NodeHost | Promise<NodeHost>;

/** Runs one Raft node inside a Nest application, and provides its state and `RaftService` to all modules. */
@Module({})
export class RaftModule {
  static forRoot<Result>(options: Options<Result> & WithState = {}): DynamicModule {
    return RaftModule.forRootAsync({ state: options.state, useFactory: () => options });
  }

  static forRootAsync<Result>(options: RaftModuleOptions<Result>): DynamicModule {
    return moduleOf(options, (...args) => new NodeHost(...args));
  }

  /** A single node in memory. It leads when the module is compiled, also without `init`. Close the module afterwards. */
  static forTest(options: StateOptions & ApplicationOptions & WithState = {}): DynamicModule {
    const useFactory = () => ({ ...inMemory(), logEvents: false, ...plainOptions(options) });
    return moduleOf({ state: options.state, useFactory }, async (...args) => {
      const host = new NodeHost(...args);
      await host.open();
      await host.node.barrier();
      return host;
    });
  }
}

function moduleOf<Result>(
  { state, imports = [], inject = [], useFactory }: RaftModuleOptions<Result>,
  createHost: HostFactory,
): DynamicModule {
  const states = state === undefined ? [] : [state];
  const lifecycle = lifecycleParts();
  return {
    module: RaftModule,
    global: true,
    imports: [...imports, ...lifecycle.imports],
    providers: [
      { provide: RAFT_OPTIONS, useFactory, inject },
      { provide: NodeHost, useFactory: createHost, inject: [RAFT_OPTIONS, ...states] },
      ...states,
      ...lifecycle.providers,
      RaftService,
      ClusterJobs,
      RaftErrorFilter,
    ],
    exports: [RaftService, ...states],
  };
}
