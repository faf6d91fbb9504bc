/** A performance target, and whether the measured value reaches it. */
export interface Target {
  readonly what: string;
  readonly target: string;
  readonly measured: string;
  readonly passed: boolean;
}
