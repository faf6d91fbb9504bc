// What the components of an embedding may use of the dashboard.
export { default as RangeChoice } from './features/playback/components/RangeChoice.svelte';
export { default as TermTape } from './features/playback/components/TermTape.svelte';
export { nextMoment } from './features/playback/logic/moments.js';
export * from './state/context.js';
export { default as Icon } from './ui/Icon.svelte';
export { default as Menu } from './ui/Menu.svelte';
export { stateNames } from './text/cluster.js';
export { integer } from './text/notation.js';
