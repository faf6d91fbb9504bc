import { unpackWork, type Work } from '../links/lab-link.js';
import { keepAddress, replaceAddress } from '../page/address.js';
import type { Playground } from '../page/playground.svelte.js';
import type { Run } from './checker/run.js';
import { exercises, rulesOf } from './exercises/catalogue.js';
import { grantVote } from './exercises/elections.js';
import type { Exercise } from './exercises/exercise.js';
import { matchIndex } from './exercises/logs.js';
import { Workbench } from './workbench.svelte.js';

const linkProblems = {
  damaged: 'This link is incomplete or corrupt.',
  'too-long': 'This link exceeds the lab’s size limit.',
  newer: 'This link is from a later version of the lab.',
};

/** A link's content is in the hash, which no server gets or limits. */
export function addressOf({ id }: Exercise, packed: string | null = null): string {
  return `?lab=${id}${packed === null ? '' : `#/cluster?work=${packed}`}`;
}

/** Keeps the address and the open exercise in step. */
class Lab {
  bench = $state.raw<Workbench>();
  /** Why the address could not be opened as it is. */
  problem = $state<string | null>(null);
  #address: string | null = null;

  async followAddress(playground: Playground): Promise<void> {
    const id = new URLSearchParams(location.search).get('lab') ?? '';
    const packed = new URLSearchParams(location.hash.split('?')[1]).get('work');
    const exercise = exercises.find((one) => one.id === id) ?? grantVote;
    const address = addressOf(exercise, packed);
    if (address === this.#address) return;
    this.#address = address;
    const link = packed === null ? null : complete(await unpackWork(packed), exercise);
    if (address !== this.#address) return;

    this.problem = null;
    if (typeof link === 'string') this.problem = `${linkProblems[link]} Your own code is shown.`;
    else if (id !== '' && id !== exercise.id) this.problem = `There is no exercise “${id}”.`;
    const showRun = (run: Run | undefined) => {
      // The board writes its time into the address, and the playground drops a hash that has a time.
      replaceAddress(address);
      playground.open({ seed: 0, fault: null, job: null, actions: [], until: 0, lab: run });
    };
    this.bench?.close();
    this.bench = new Workbench(exercise, typeof link === 'string' ? null : link, showRun);
    showRun(this.bench.run);
  }

  /** Opens an exercise with the visitor's own code. */
  async open(playground: Playground, exercise: Exercise): Promise<void> {
    if (addressOf(exercise) === this.#address) return;
    keepAddress();
    replaceAddress(addressOf(exercise));
    await this.followAddress(playground);
  }
}

/** A link to the last exercise may lack matchIndex. The solution keeps such a link's verdict about its own code. */
function withMatchIndex(link: Work): Work {
  const code = `// The link lacks this function, so this is the lab’s solution.\n${matchIndex.answer}`;
  return { ...link, codes: { matchIndex: code, ...link.codes } };
}

/** A link must have each function of its exercise. */
function complete<Problem extends string>(link: Work | Problem, exercise: Exercise) {
  if (typeof link === 'string') return link;
  const work = exercise.id === 'all' ? withMatchIndex(link) : link;
  return rulesOf(exercise).every(({ id }) => id in work.codes) ? work : 'damaged';
}

export const lab = new Lab();

// A page in the browser's back/forward cache misses the storage events.
for (const type of ['storage', 'pageshow']) {
  addEventListener(type, () => lab.bench?.followStorage());
}
