import { createRequire } from 'node:module';
import { join } from 'node:path';
import { releasedCheckout } from '@quorate/test-kit';
import { onTestFinished, vi } from 'vitest';
import type * as Embed from '../../../libs/embed/dist/index.js';
import type * as Raft from '../../../libs/raft/dist/index.js';
import { pathOf } from '../../entries.js';

/** Awaited here, because the first build of a release takes longer than a test may. */
export const releases = [
  { version: '0.2', folder: await releasedCheckout('141a84fc') },
  { version: '0.3', folder: await releasedCheckout('a8feca17') },
  { version: '0.4', folder: await releasedCheckout('7766f20a') },
  { version: '0.5', folder: await releasedCheckout('cc114777') },
  { version: '0.6', folder: await releasedCheckout('f7614ea0') },
  { version: '0.7', folder: await releasedCheckout('cee4e340') },
  { version: '0.8', folder: await releasedCheckout('7c77d63b') },
  { version: '0.9', folder: await releasedCheckout('2b31ed1b') },
  { version: '0.10', folder: await releasedCheckout('bc58a902') },
  { version: '0.11', folder: await releasedCheckout('75ee1fb6') },
  { version: '0.12', folder: await releasedCheckout('d4753903') },
];
/** `npm run prepare` builds its package. */
export const presentFolder = pathOf('.');

export function packageIn(folder: string) {
  const load = createRequire(join(folder, 'package.json'));
  return { ...(load('quorate/raft') as typeof Raft), ...(load('quorate/embed') as typeof Embed) };
}

/** A new warning breaks no program. */
export function ignoreWarnings(): void {
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => warned.mockRestore());
}
