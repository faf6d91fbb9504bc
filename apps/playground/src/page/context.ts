import { useEmbedding } from '@quorate/dashboard/embedding';
import type { Playground } from './playground.svelte.js';

/** The dashboard passes its embedding to all components, and here that is the playground. */
export const usePlayground = (): Playground => useEmbedding() as Playground;
