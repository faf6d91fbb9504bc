// The parts of the Cluster page, from which an embedding can make a page of its own.
export { default as Logs } from './features/cluster/logs/Logs.svelte';
export { default as Square } from './features/cluster/logs/Square.svelte';
export { default as MessageCard } from './features/cluster/messages/MessageCard.svelte';
export {
  along,
  clamp,
  distance,
  laneOf,
  type Layout,
  type Point,
} from './features/cluster/ring/layout.js';
export { default as Majorities } from './features/cluster/ring/Majorities.svelte';
export { labelOf } from './features/cluster/ring/painter.js';
export { default as Ring } from './features/cluster/ring/Ring.svelte';
export { positionOf, simulatedSprites } from './features/cluster/ring/sprites.js';
export { default as Votes } from './features/cluster/ring/Votes.svelte';
export type { NodeView } from './history/cluster/node-view.js';
export { nodeStateOf } from './history/cluster/node-state.js';
export { logsOf, type NodeLog } from './history/logs/node-log.js';
export { termStyle } from './ui/palette.js';
