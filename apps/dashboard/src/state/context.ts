import { createContext } from 'svelte';
import type { Access } from './access.svelte.js';
import type { Actions } from '../actions/actions.svelte.js';
import type { Appearance } from './appearance.svelte.js';
import type { Cluster } from './cluster.svelte.js';
import type { Confirmation } from './confirmation.svelte.js';
import type { NodeCommands } from './node-commands.svelte.js';
import type { Notices } from './notices.svelte.js';
import type { Overlay } from './overlay.svelte.js';
import type { Playhead } from './playhead.svelte.js';
import type { Preferences } from './preferences.svelte.js';
import type { TimeRange } from './time-range.svelte.js';
import type { Router } from './router.svelte.js';

// One context for each shared service, so that a component names what it depends on.
export const [useAccess, provideAccess] = createContext<Access>();
export const [useActions, provideActions] = createContext<Actions>();
export const [useAppearance, provideAppearance] = createContext<Appearance>();
export const [useCluster, provideCluster] = createContext<Cluster>();
export const [useConfirmation, provideConfirmation] = createContext<Confirmation>();
export const [useNodeCommands, provideNodeCommands] = createContext<NodeCommands>();
export const [useNotices, provideNotices] = createContext<Notices>();
export const [useOverlay, provideOverlay] = createContext<Overlay>();
export const [usePlayhead, providePlayhead] = createContext<Playhead>();
export const [usePreferences, providePreferences] = createContext<Preferences>();
export const [useTimeRange, provideTimeRange] = createContext<TimeRange>();
export const [useRouter, provideRouter] = createContext<Router>();
