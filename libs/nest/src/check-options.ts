import { checkNames } from '@quorate/client/internals';
import { nodeOptions } from '@quorate/raft/internals';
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
export function checkModuleOptions(kind: keyof typeof knownOptions, options: object): void {
  const given: Partial<Record<string, unknown>> = { ...options };
  // `store: false` is the same as no store.
  if (given.store === false) delete given.store;
  checkNames(callers[kind], given, knownOptions[kind]);
  if (given.isGlobal !== undefined && given.isGlobal !== true) {
    throw new TypeError('RaftModule is always global. Remove isGlobal, or set it to true.');
  }
}
