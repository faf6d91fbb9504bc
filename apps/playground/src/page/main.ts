import './cluster-worker.js';
import Bar from './Bar.svelte';
import LessonPageLoader from './LessonPageLoader.svelte';
import { Playground } from './playground.svelte.js';
import SidePanel from './SidePanel.svelte';

const target = document.getElementById('app');
if (!target) throw new Error('index.html has no element #app');
const openLab = async (playground: Playground) =>
  (await import('../lab/open-lab.js')).openLab(playground);
void new Playground(target, Bar, SidePanel, LessonPageLoader, openLab).openAddress();
