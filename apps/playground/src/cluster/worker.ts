import type { ToWorker } from '../protocol.js';
import { Player } from './player.js';

const player = new Player((report) => postMessage(report));
addEventListener('message', ({ data }: MessageEvent<ToWorker>) => player.receive(data));
// The page hears of an error, but not of a rejected promise.
player.run().catch(reportError);
