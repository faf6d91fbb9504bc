// The parts of the Cluster page, from which an embedding can make a page of its own.
export { cellOf, markOf, summaryOf } from './features/cluster/logs/log-cells.js';
export { default as Square } from './features/cluster/logs/Square.svelte';
export { along, clamp, distance, type Layout, type Point } from './features/cluster/ring/layout.js';
export { default as Majorities } from './features/cluster/ring/Majorities.svelte';
export { default as MessageMenu } from './features/cluster/ring/MessageMenu.svelte';
export { default as Ring } from './features/cluster/ring/Ring.svelte';
export { positionOf, simulatedSprites } from './features/cluster/ring/sprites.js';
export { default as Votes } from './features/cluster/ring/Votes.svelte';
export type { NodeView } from './history/cluster/node-view.js';
export { nodeStateOf } from './history/cluster/node-state.js';
export { logsOf, type NodeLog, termAt } from './history/logs/node-log.js';
export { default as Glyph } from './ui/Glyph.svelte';
export { termStyle } from './ui/palette.js';
