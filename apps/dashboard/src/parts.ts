// What the components of an embedding may use of the dashboard.
export { default as TimeBar } from './features/playback/TimeBar.svelte';
export * from './state/context.js';
export { default as Icon } from './ui/Icon.svelte';
export { default as Menu } from './ui/Menu.svelte';
export { stateNames } from './text/cluster.js';
export { integer } from './text/notation.js';
