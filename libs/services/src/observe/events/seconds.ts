/** Formats a duration in whole seconds, for example `30 s`. */
export function seconds(ms: number): string {
  return `${Math.round(ms / 1000)} s`;
}
