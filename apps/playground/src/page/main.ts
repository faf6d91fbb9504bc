import './cluster-worker.js';
import LessonPageLoader from './LessonPageLoader.svelte';
import { Playground } from './playground.svelte.js';
import SidePanel from './SidePanel.svelte';
import TimeBar from './TimeBar.svelte';

const target = document.getElementById('app');
if (!target) throw new Error('index.html has no element #app');
void new Playground(target, TimeBar, SidePanel, LessonPageLoader).openAddress();
