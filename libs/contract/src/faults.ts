import { z } from 'zod';
import { faultFields } from './requests.js';

/** An active fault. `DELETE /faults/{id}` ends one fault, `DELETE /faults` ends all faults of the node. */
export const Fault = z.object({
  ...faultFields,
  /** The fault id, for `DELETE /faults/{id}`. */
  id: z.string(),
  /** Milliseconds until the fault ends by itself. */
  leftMs: z.number(),
});
export type Fault = z.infer<typeof Fault>;

/** Answer of `GET /faults`. */
export const FaultList = z.object({
  /** The active faults of this node. */
  faults: z.array(Fault),
});
export type FaultList = z.infer<typeof FaultList>;
