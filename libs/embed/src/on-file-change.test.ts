import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { onFileChange } from './on-file-change.js';
import { fakeFilePolls } from './test/file-polls.js';

/** What secure.md promises for the tokens file. */
const reloadMs = 3000;

function follow(...names: string[]) {
  const folder = temporaryFolder(onTestFinished);
  const paths = names.map((name) => join(folder, name));
  for (const path of paths) writeFileSync(path, 'old');
  fakeFilePolls();
  const changed = vi.fn();
  onFileChange(paths, changed, new AbortController().signal);
  return { changed, change: (name: string) => writeFileSync(join(folder, name), 'new') };
}

it('a change is reported within three seconds, even if a poll has just missed it', () => {
  const { changed, change } = follow('tokens');
  vi.advanceTimersToNextTimer();
  change('tokens');
  vi.advanceTimersByTime(reloadMs);
  expect(changed).toHaveBeenCalledOnce();
});

it('files that are replaced one poll apart are reported as one change', () => {
  const { changed, change } = follow('key', 'certificate');
  change('key');
  vi.advanceTimersToNextTimer();
  change('certificate');
  vi.advanceTimersByTime(reloadMs);
  expect(changed).toHaveBeenCalledOnce();
});
