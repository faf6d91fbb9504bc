import type { Fleet } from '../fleet/fleet.js';

/** The nodes that a dashboard shows: the nodes of this machine, or of a cluster that runs elsewhere. */
export type Nodes = Pick<
  Fleet,
  'report' | 'onChange' | 'urlOf' | 'add' | 'perform' | 'forget' | 'logOf'
>;
