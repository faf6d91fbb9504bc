import { checkNames } from '@quorate/client/internals';
import { nodeOptions, plainOptions } from '@quorate/raft/internals';
import type { ApplicationOptions, ServerOptions, StoreOptions, UrlOptions } from './options.js';

/** The compiler checks that a list is complete. */
const namesOf = <Options>(names: Record<keyof Options, true>) => Object.keys(names);

const ofApplication = { drainMs: true, logEvents: true, isGlobal: true } as const;

const ofNode = Object.entries(nodeOptions).flatMap(([name, kind]) => (kind === true ? [name] : []));

/** The options of `RaftModule` for each way of reaching a cluster. */
const knownOptions = {
  url: namesOf<UrlOptions>({
    url: true,
    prefix: true,
    token: true,
    timeoutMs: true,
    fetch: true,
    discover: true,
    ...ofApplication,
  }),
  store: namesOf<StoreOptions>({
    store: true,
    server: true,
    variables: true,
    limits: true,
    formerState: true,
    inMemory: true,
    timeoutMs: true,
    volumeWaitMs: true,
    logger: true,
    ...ofApplication,
  }),
  machine: [
    'state',
    'timeoutMs',
    ...ofNode,
    ...namesOf<ServerOptions & ApplicationOptions>({
      server: true,
      variables: true,
      ...ofApplication,
    }),
  ],
};

type ModuleKind = keyof typeof knownOptions;

/** A copy that can be spread, with the getters of a class. */
export function plainModuleOptions<Given extends object>(kind: ModuleKind, options: Given): Given {
  return plainOptions(options, Object.fromEntries(knownOptions[kind].map((name) => [name, true])));
}

const callers = {
  url: 'RaftModule with url',
  store: 'RaftModule with store: true',
  machine: 'RaftModule without url or store: true',
};

/**
 * The module checks the names itself, because `connect`, `embed` and `RaftNode.open` would list
 * only their own options in the error.
 * @throws QuorateError `invalid-argument`, TypeError
 */
export function checkModuleOptions(kind: ModuleKind, options: object): void {
  const { store, isGlobal = true } = options as Partial<Record<string, unknown>>;
  // `store: false` is the same as no store.
  checkNames(callers[kind], options, [
    ...knownOptions[kind],
    ...(store === false ? ['store'] : []),
  ]);
  if (isGlobal !== true) {
    throw new TypeError('RaftModule is always global. Remove isGlobal, or set it to true.');
  }
}

const ownOptions = ['state', 'store', 'url', 'drainMs', 'logEvents', 'isGlobal'] as const;
type Forwarded<Given> = Given extends object ? Omit<Given, (typeof ownOptions)[number]> : never;

/** The options that `RaftModule` passes on, without those that it uses itself. */
export function forwarded<Given extends object>(
  kind: ModuleKind,
  options: Given,
): Forwarded<Given> {
  const others: object = plainModuleOptions(kind, options);
  for (const name of ownOptions) Reflect.deleteProperty(others, name);
  return others as Forwarded<Given>;
}
