import type { RuleName } from '../oracles/rules.js';
import type { Product } from '../product.js';
import type { SimStore } from '../store/sim-store.js';
import type { Weather } from '../weather.js';

/**
 * A known bug that the simulator must find. It replaces a part of the product, whose own code does not
 * change.
 */
export interface Planted {
  readonly name: string;
  /** The wrong behaviour. */
  readonly what: string;
  /** The broken parts of the library. Default none. */
  readonly product?: Partial<Product>;
  /** The key-value store that the nodes run. Default none. */
  readonly store?: typeof SimStore;
  /** The first rule that a run breaks must be in this list. */
  readonly breaks: readonly RuleName[];
  /** Conditions in which the bug has an effect sooner than in random conditions. */
  readonly weather?: Partial<Weather>;
  /** The number of nodes with which the bug is found soonest. Default 3. */
  readonly nodes?: number;
}
