import type { Type } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { Host } from '../hosts/host.js';
import { RAFT_OPTIONS } from '../options.js';

/*
 * Only this file uses undocumented parts of Nest: the `distance` and `hooksPriority` of a module, and the dependencies of a
 * provider. Nest documents only an order by imports, which cannot put a module before global ones. `test:long` runs the
 * tests of this folder with each supported major version.
 */

type NestModule = NonNullable<ReturnType<ModulesContainer['get']>>;
type Provider = NonNullable<ReturnType<NestModule['providers']['get']>>;

export type PlacedModules = Readonly<Record<'later' | 'last', Type>>;

/** Whether providers of the state machine have hooks for the start, and for the shutdown. */
export interface HookOrder {
  readonly opensLate: boolean;
  readonly closesEarly: boolean;
}

/**
 * Nest orders hooks by the distance of their module from the root, not by dependencies, and version 10 does not reverse
 * that order at shutdown. So the module of the host is placed before all others, and `later` directly after the providers
 * of the state machine. In both directions, one of the two modules precedes those providers. `last` is placed after all
 * others, so either it or the module of the host begins the shutdown.
 */
export function orderHooks(
  modules: ModulesContainer,
  host: Host,
  { later, last }: PlacedModules,
  options: object,
): HookOrder {
  const used = 'stateMachine' in options ? dependenciesOf(modules, options) : [];
  const starting = distancesWith(used, 'onModuleInit');
  const ending = distancesWith(used, 'onModuleDestroy', 'beforeApplicationShutdown');
  const all = [...starting, ...ending];
  // The distance of a global module is too large for a subtraction to change it, so it is capped.
  const nearest = all.length > 0 ? Math.min(2 ** 32, ...all) : 0;
  for (const module of modules.values()) {
    if (module.providers.get(Host)?.instance === host) {
      module.distance = Infinity;
      // Nest 12.8 sorts by this before the distance, and assigns it to each global module just before it sorts.
      const ignore = () => undefined;
      Reflect.defineProperty(module, 'hooksPriority', { get: () => Infinity, set: ignore });
    }
    if (module.metatype === later) module.distance = nearest - 0.5;
    if (module.metatype === last) module.distance = -Infinity;
  }
  return { opensLate: starting.length > 0, closesEarly: ending.length > 0 };
}

/** The providers from which the options are made, directly or not. A state machine may use any of them. */
function dependenciesOf(modules: ModulesContainer, options: object): Provider[] {
  const found = new Set<Provider>();
  const addThoseOf = (provider: Provider) => {
    // Both are undefined for a provider without such dependencies.
    const parameters = provider.getCtorMetadata() as (Provider | undefined)[] | undefined;
    const properties = provider.getPropertiesMetadata() as { wrapper: Provider }[] | undefined;
    for (const used of [
      ...(parameters ?? []),
      ...(properties ?? []).map(({ wrapper }) => wrapper),
    ]) {
      if (used === undefined || found.has(used)) continue;
      found.add(used);
      addThoseOf(used);
    }
  };
  for (const { providers } of modules.values()) {
    const provider = providers.get(RAFT_OPTIONS);
    if (provider?.instance === options) addThoseOf(provider);
  }
  return [...found];
}

/** The distances of those modules in which one of the providers, or the module's class, has one of the hooks. */
function distancesWith(providers: readonly Provider[], ...hooks: readonly string[]): number[] {
  const hasHook = (instance: unknown) => hooks.some((hook) => hook in Object(instance));
  return providers
    .filter(({ instance, host }) => hasHook(instance) || hasHook(host?.metatype.prototype))
    .map(({ host }) => host?.distance ?? 0);
}
