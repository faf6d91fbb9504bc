import { realBackend } from './api/real-backend.js';
import { loadClient } from './api/request.js';
import { openPage } from './page.js';

const target = document.getElementById('app');
if (!target) throw new Error('index.html has no element #app');
openPage(target, realBackend);
// The server of this page may be gone when the first request needs the client.
void loadClient();
// These small parts need no cluster, so they must also open without the server.
void Promise.allSettled([
  import('./app/Help.svelte'),
  import('./app/Legend.svelte'),
  import('./app/Palette.svelte'),
  import('./app/Settings.svelte'),
  import('./features/playback/lanes/Lanes.svelte'),
  import('./history/recording/read-recording.js'),
  import('./history/recording/write-recording.js'),
]);
