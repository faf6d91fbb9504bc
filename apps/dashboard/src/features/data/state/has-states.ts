import { StateList } from '@quorate/contract';
import { backend } from '../../../api/backend.js';
import { readJson } from './kv-api.js';
import { LiveRead } from './live-read.svelte.js';
import { useLiveStore } from './live-store.svelte.js';

const restMs = 2_000;

/** Whether the chosen node has named states. Call it while a component is created. */
export function useHasStates(): () => boolean {
  if (backend().isSimulated) return () => false;
  const store = useLiveStore();
  const hasStates = () => (list.answer?.value.items.length ?? 0) > 0;
  // A state is never deleted, and an older node has no such route.
  const isSettled = () => hasStates() || list.problem?.code === 'not-found';
  let revision = 0;
  const list = new LiveRead(
    (): number => (isSettled() ? revision : (revision = store.logRevision)),
    (source) => readJson({ ...source, consistency: 'local' }, '/states', StateList),
    () => restMs,
  );
  return hasStates;
}
