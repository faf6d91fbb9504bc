import type { DiscoveryService } from '@nestjs/core';

interface Provided {
  readonly instance: object;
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

  findIn(discovery: DiscoveryService): (Provided & { readonly marked: Mark })[] {
    return providedBy(discovery).flatMap((provided) =>
      this.#of(provided.instance).map((marked) => ({ ...provided, marked })),
    );
  }

  #of(instance: object): readonly Mark[] {
    return (Reflect.getMetadata(this.#metadataKey, instance) as Mark[] | undefined) ?? [];
  }
}

/** Each controller and provider once, also if it has an alias. */
export function providedBy(discovery: DiscoveryService): Provided[] {
  const found = new Map<object, Provided>();
  for (const wrapper of [...discovery.getControllers(), ...discovery.getProviders()]) {
    const instance: unknown = wrapper.instance;
    if (typeof instance !== 'object' || instance === null || found.has(instance)) continue;
    const hasDefaultScope = wrapper.isDependencyTreeStatic() && !wrapper.isTransient;
    found.set(instance, { instance, hasDefaultScope });
  }
  return [...found.values()];
}
