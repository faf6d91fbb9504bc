import type { NodeStatus, ProcessState, Progress, Role } from '@quorate/contract';
import type { MemberState } from '../../../history/cluster/node-view.js';
import type { Liveness } from '../../../history/cluster/observation.js';

/** A state that has a name: its text is in the catalogue. */
export type StateName =
  | Role
  | Liveness
  | MemberState
  | ProcessState
  | Progress['state']
  | NonNullable<NodeStatus['storageFault']>;

/** A value of a node, by its type. */
interface Values {
  /** An id, an address or a list of them: shown unchanged. */
  name: string;
  /** A long random id: only its beginning is shown. */
  digest: string;
  state: StateName;
  truth: boolean;
  /** A quantity, with digits in groups of three. */
  number: number;
  /** A port or a process id, without groups of digits. */
  identifier: number;
  /** A long duration, ms. */
  duration: number;
  /** A short duration, ms. */
  latency: number;
  bytes: number;
  /** A share of one processor core. */
  share: number;
}

export type Kind = keyof Values;
export type ValueOf<K extends Kind> = Values[K];

/** A value with its kind, which decides how it is formatted. */
export type Figure = { [K in Kind]: { readonly kind: K; readonly value: Values[K] } }[Kind];
