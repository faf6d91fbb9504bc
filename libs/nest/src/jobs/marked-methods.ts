import type { DiscoveryService } from '@nestjs/core';
import { assignIdentity } from '@quorate/typed/internals';

export interface Provided {
  readonly instance: object;
  readonly tokens: unknown[];
  readonly hasDefaultScope: boolean;
}

/** The methods that have a certain decorator, with the metadata that the decorator has recorded for each. */
export class MarkedMethods<Mark> {
  readonly #metadataKey = Symbol('MarkedMethods');

  /** @param replaces selects the earlier marks to remove, such as the mark of an overridden method */
  add(prototype: object, mark: Mark, replaces: (earlier: Mark) => boolean): void {
    const others = this.#of(prototype).filter((earlier) => !replaces(earlier));
    Reflect.defineMetadata(this.#metadataKey, [...others, mark], prototype);
  }

  /** Finds each instance once, also if it has an alias, which a tracer wraps in another proxy. */
  findIn(discovery: DiscoveryService): (Provided & { readonly marked: Mark })[] {
    const found = new Map<object, Provided>();
    for (const provided of providedBy(discovery)) {
      if (this.#of(provided.instance).length === 0) continue;
      const identity = assignIdentity(provided.instance);
      found.get(identity)?.tokens.push(...provided.tokens);
      if (!found.has(identity)) found.set(identity, provided);
    }
    return [...found.values()].flatMap((provided) =>
      this.#of(provided.instance).map((marked) => ({ ...provided, marked })),
    );
  }

  #of(instance: object): readonly Mark[] {
    return (Reflect.getMetadata(this.#metadataKey, instance) as Mark[] | undefined) ?? [];
  }
}

/** Each controller and provider. An instance with an alias appears under each of its tokens. */
export function providedBy(discovery: DiscoveryService): Provided[] {
  return [...discovery.getControllers(), ...discovery.getProviders()].flatMap((wrapper) => {
    const instance: unknown = wrapper.instance;
    if (typeof instance !== 'object' || instance === null) return [];
    const hasDefaultScope = wrapper.isDependencyTreeStatic() && !wrapper.isTransient;
    return { instance, tokens: [wrapper.token], hasDefaultScope };
  });
}
