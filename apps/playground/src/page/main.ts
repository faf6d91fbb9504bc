import './cluster-worker.js';
import { Playground } from './playground.svelte.js';

const target = document.getElementById('app');
if (!target) throw new Error('index.html has no element #app');
void new Playground(target).openAddress();
