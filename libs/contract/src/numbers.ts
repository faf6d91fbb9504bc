import { z } from 'zod';

export const Index = z.number().int().nonnegative();
export const Term = z.number().int().nonnegative();

/** Fits into the numbers of a log entry. */
export const maxCounter = 2 ** 46;
/** The index of an existing entry, an id or a sequence number. */
export const Counter = z.int().min(1).max(maxCounter);
