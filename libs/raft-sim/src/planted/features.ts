import { withNode } from './broken-node.js';
import { upgrades } from './conditions.js';
import type { Planted } from './planted.js';

/** Faults in switching features on (cluster/features/features.ts). */
export const featureFaults: readonly Planted[] = [
  {
    name: 'switches-on-too-early',
    what: 'switches a feature on although a member lacks it',
    product: withNode(({ featureSwitch }) => {
      featureSwitch.membersWithout = () => [];
    }),
    breaks: ['featuresOfAll'],
    weather: upgrades,
  },
  {
    name: 'never-switches-on',
    what: 'leaves a feature off although all members have it',
    product: withNode(({ featureSwitch }) => {
      featureSwitch.look = () => undefined;
    }),
    breaks: ['liveness'],
    weather: upgrades,
  },
];
