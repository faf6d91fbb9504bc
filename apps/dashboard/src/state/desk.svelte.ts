import { getContext } from 'svelte';
import { Actions, type Provider } from '../actions/actions.svelte.js';
import { Access } from './access.svelte.js';
import { Appearance } from './appearance.svelte.js';
import { Announcer } from './announcer.svelte.js';
import { Cluster } from './cluster.svelte.js';
import { Confirmation } from './confirmation.svelte.js';
import { NodeActs } from './node-acts.svelte.js';
import type { ClusterView } from '../history/cluster/cluster-view.js';
import type { Catalogue } from '../i18n/catalogue.js';
import { say } from '../i18n/phrases.js';
import { Notices } from './notices.svelte.js';
import { Overlay } from './overlay.svelte.js';
import { Playhead } from './playhead.svelte.js';
import { Preferences, type Memory } from './preferences.svelte.js';
import { Router } from './router.svelte.js';
import { TimeInAddress } from './time-in-address.js';
import { TimeRange } from './time-range.svelte.js';
import { Wording } from './wording.svelte.js';

/** State that all features share, made once and handed to components through the context. */
export class Desk {
  readonly access = new Access();
  readonly announcer = new Announcer();
  readonly confirmation = new Confirmation();
  readonly notices = new Notices();
  readonly overlay = new Overlay();
  readonly playhead: Playhead = new Playhead(() => this.cluster.bounds);
  readonly range = new TimeRange(this.playhead);
  readonly wording = new Wording();
  readonly actions: Actions;
  readonly appearance: Appearance;
  readonly cluster: Cluster;
  readonly acts: NodeActs;
  readonly preferences: Preferences;
  readonly router: Router;
  readonly timeInAddress: TimeInAddress;

  /**
   * @param memory what the browser keeps between visits; null for nothing
   * @param providers the actions of all features
   */
  constructor(
    window: Pick<Window, 'location' | 'history'>,
    readonly memory: Memory | null,
    providers: readonly Provider[],
  ) {
    this.cluster = new Cluster(window.location, this.playhead, {
      announce: (news) => {
        this.announcer.say(news.map((one) => say(this.t.cluster.announcements, one)));
        for (const one of news) {
          if (one.kind === 'liveness' && one.liveness === 'live') this.acts.returned(one.node);
        }
      },
      notice: this.notices.add,
    });
    this.actions = new Actions(this, providers);
    this.acts = new NodeActs((id) => this.cluster.addressOf(id));
    this.preferences = new Preferences(memory);
    this.appearance = new Appearance(this.preferences);
    this.router = new Router(window);
    this.timeInAddress = new TimeInAddress(this.router, this.playhead, this.range);
  }

  /** The cluster at the playhead. */
  get view(): ClusterView {
    return this.cluster.view;
  }

  /** The words of the page. */
  get t(): Catalogue {
    return this.wording.t;
  }
}

/** Key of the `Desk` in Svelte's context. */
export const deskKey = Symbol('desk');

export const useDesk = (): Desk => getContext(deskKey);
