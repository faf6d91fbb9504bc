import type { Consistency } from '@quorate/contract';

/** The fields of the Cluster page's key form. */
export class KeyForm {
  key = $state('');
  value = $state('');
  /** The node that gets the requests; null for whichever node leads. */
  chosen = $state<string | null>(null);
  consistency = $state<Consistency>('linearizable');
}
