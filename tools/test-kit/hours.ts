/** All times in a sequence are whole hours, so that the real time of a test is lost in rounding. */
export const hourMs = 3_600_000;
export const hoursOf = (ms: number): number => Math.round(ms / hourMs);
