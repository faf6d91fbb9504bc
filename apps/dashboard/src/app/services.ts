import { FaultInjector, provideFaultInjector } from '../features/faults/state/injector.svelte.js';
import { Recordings, provideRecordings } from '../features/playback/recordings.svelte.js';
import { Drafts, provideDrafts } from '../features/data/state/drafts.js';
import { Membership, provideMembership } from '../features/members/membership.svelte.js';
import { faultActions } from '../features/faults/fault-actions.js';
import { machineActions } from '../features/machines/machine-actions.js';
import { memberActions } from '../features/members/member-actions.js';
import { recoveryActions } from '../features/members/recovery-actions.js';
import { nodeActions } from '../features/nodes/node-actions.js';
import { processActions } from '../features/nodes/process-actions.js';
import { timeActions } from '../features/playback/time-actions.js';
import { Access } from '../state/access.svelte.js';
import { Actions } from '../actions/actions.svelte.js';
import { Appearance } from '../state/appearance.svelte.js';
import { Cluster } from '../state/cluster.svelte.js';
import { Confirmation } from '../state/confirmation.svelte.js';
import { NodeCommands } from '../state/node-commands.svelte.js';
import { Notices } from '../state/notices.svelte.js';
import { Overlay } from '../state/overlay.svelte.js';
import { Playhead } from '../state/playhead.svelte.js';
import { type SettingsStorage, Preferences } from '../state/preferences.svelte.js';
import { TimeRange } from '../state/time-range.svelte.js';
import { Router } from '../state/router.svelte.js';
import { Announcer } from '../state/announcer.svelte.js';
import * as context from '../state/context.js';
import { TimeInAddress } from '../state/time-in-address.js';
import type { Embedding } from '../embedding.js';
import { pageActions } from './page-actions.js';
import { announcementText } from '../text/cluster.js';

/** Shortcuts, the palette and the menus of nodes contain the actions that these functions list. */
const actionProviders = [
  pageActions,
  processActions,
  timeActions,
  nodeActions,
  machineActions,
  memberActions,
  recoveryActions,
  faultActions,
];

/**
 * Creates and connects the state that lives as long as the page. Only `App` and tests see all of it.
 * @param storage keeps the settings between visits; null if the browser forbids it
 * @param startOver replaces the page, and with it all this state
 */
export function createServices(
  window: Pick<Window, 'location' | 'history'>,
  storage: SettingsStorage | null,
  embedding: Embedding = {},
  startOver: () => void = () => undefined,
) {
  const announcer = new Announcer();
  const notices = new Notices();
  const preferences = new Preferences(storage);
  const router = new Router(window);
  const playhead: Playhead = new Playhead(() => cluster.bounds);
  const range = new TimeRange(playhead);
  const nodeCommands = new NodeCommands(
    (id) => cluster.addressOf(id),
    (id) => cluster.present.nodes.some((node) => node.id === id && node.process !== null),
  );
  const cluster: Cluster = new Cluster(window.location, playhead, {
    announce: (news) => {
      announcer.say(news.map(announcementText));
      for (const one of news) {
        if (one.kind === 'liveness' && one.liveness === 'live') nodeCommands.returned(one.node);
      }
    },
    notice: notices.add,
  });
  const services = {
    access: new Access(cluster.retry, startOver),
    announcer,
    appearance: new Appearance(preferences),
    injector: new FaultInjector(cluster, storage),
    clock: embedding.clock,
    cluster,
    confirmation: new Confirmation(),
    drafts: new Drafts(),
    membership: new Membership(cluster, (problem) => notices.add({ kind: 'failed', problem })),
    nodeCommands,
    notices,
    overlay: new Overlay(),
    playhead,
    preferences,
    range,
    recordings: new Recordings(cluster, range),
    router,
    timeInAddress: new TimeInAddress(router, playhead, range),
  };
  const actions = new Actions(services, () => {
    const all = actionProviders.flatMap((list) => list(services));
    // An embedding's own page has no navigation, and its own ways to change the cluster.
    const isOwnPage = router.page === 'cluster' && embedding.page;
    return isOwnPage ? all.filter(({ group }) => group === 'time' || group === 'view') : all;
  });
  return { ...services, actions };
}

export type Services = ReturnType<typeof createServices>;

/** Puts each service into its context. Call this while a component is created. */
export function provideServices(services: Services): void {
  context.provideAccess(services.access);
  context.provideActions(services.actions);
  context.provideAppearance(services.appearance);
  context.provideCluster(services.cluster);
  context.provideConfirmation(services.confirmation);
  context.provideNodeCommands(services.nodeCommands);
  context.provideNotices(services.notices);
  context.provideOverlay(services.overlay);
  context.providePlayhead(services.playhead);
  context.providePreferences(services.preferences);
  context.provideTimeRange(services.range);
  context.provideRouter(services.router);
  provideFaultInjector(services.injector);
  provideRecordings(services.recordings);
  provideDrafts(services.drafts);
  provideMembership(services.membership);
}
