import type { DiscoveryService } from '@nestjs/core';
import { RAFT_OPTIONS } from '../options.js';

type Provider = ReturnType<DiscoveryService['getProviders']>[number];

/** The providers from which the node's options are made, directly or not. A state machine may use any of them. */
export class Dependencies {
  readonly #all = new Set<Provider>();

  constructor(discovery: DiscoveryService, options: object) {
    if (!('stateMachine' in options)) return;
    for (const provider of discovery.getProviders()) {
      if (provider.token === RAFT_OPTIONS && provider.instance === options) {
        this.#addThoseOf(provider);
      }
    }
  }

  /** The distances from the root of those modules in which a dependency, or the module's class, has such a hook. */
  distancesWith(...hooks: readonly string[]): number[] {
    const hasHook = (instance: unknown) => hooks.some((hook) => hook in Object(instance));
    return [...this.#all]
      .filter(({ instance, host }) => hasHook(instance) || hasHook(host?.metatype.prototype))
      .map(({ host }) => host?.distance ?? 0);
  }

  #addThoseOf(provider: Provider): void {
    // Both are undefined for a provider without such dependencies.
    const parameters = provider.getCtorMetadata() as (Provider | undefined)[] | undefined;
    const properties = provider.getPropertiesMetadata() as { wrapper: Provider }[] | undefined;
    for (const used of [
      ...(parameters ?? []),
      ...(properties ?? []).map(({ wrapper }) => wrapper),
    ]) {
      if (used === undefined || this.#all.has(used)) continue;
      this.#all.add(used);
      this.#addThoseOf(used);
    }
  }
}
