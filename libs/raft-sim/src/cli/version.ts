import { readFileSync } from 'node:fs';

/** The path is the same from `src` and from `dist`. */
const manifest = new URL('../../replay-version.json', import.meta.url);

/** Changes whenever a link of the playground would replay differently. `npm run links` raises it. */
export const { version } = JSON.parse(readFileSync(manifest, 'utf8')) as { version: string };
