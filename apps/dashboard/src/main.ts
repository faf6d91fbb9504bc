import { realBackend } from './api/real-backend.js';
import { loadClient } from './api/request.js';
import { openPage } from './page.js';

const target = document.getElementById('app');
if (!target) throw new Error('index.html has no element #app');
openPage(target, realBackend);
// The server of this page may be gone when the first request needs the client.
void loadClient();
