import { fstatSync, readdirSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { spyOnSync } from '@quorate/test-kit/syncs';
import { expect, it, onTestFinished } from 'vitest';
import { Draft } from './draft.js';

/** Commits the draft. Returns the names that the folder had at its syncs, which are those that survive a power cut. */
async function syncedStates(draft: Draft, folder: string): Promise<string[]> {
  const states = new Set<string>();
  spyOnSync('fsync').mockImplementation((fd) => {
    if (fstatSync(fd).ino === statSync(folder).ino) states.add(readdirSync(folder).join());
    return Promise.resolve();
  });
  await draft.commit();
  return [...states];
}

it('makes each change durable before the next one', async () => {
  const draft = new Draft(temporaryFolder(onTestFinished));
  draft.write('a', 'text');
  draft.link('n1/a', 'a');
  draft.write('z', 'text');
  draft.remove('n1/a');
  expect(await syncedStates(draft, draft.dir)).toEqual(['a', 'a,n1', 'a,n1,z', 'a,z']);
});

it('syncs the folder of the real file when it writes through a symbolic link', async () => {
  const draft = new Draft(temporaryFolder(onTestFinished));
  const elsewhere = temporaryFolder(onTestFinished);
  writeFileSync(join(elsewhere, 'tokens'), 'old');
  symlinkSync(join(elsewhere, 'tokens'), draft.pathOf('tokens'));
  draft.write('tokens', 'new');
  expect(await syncedStates(draft, elsewhere)).toEqual(['tokens']);
});
