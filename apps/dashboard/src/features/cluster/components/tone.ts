import type { Pointer } from '../../../embedding.js';

const colours = { good: 'var(--ok)', bad: 'var(--crit)' };

/** The colour of a pointer's label and highlight. */
export const toneStyle = ({ tone }: Pointer): string => (tone ? colours[tone] : 'var(--ink)');
