import { unpackWork, type Work } from '../links/lab-link.js';
import { keepAddress, replaceAddress } from '../page/address.js';
import type { Playground } from '../page/playground.svelte.js';
import type { Run } from './checker/run.js';
import { exercises, rulesOf } from './exercises/catalogue.js';
import { grantVote } from './exercises/elections.js';
import type { Exercise } from './exercises/exercise.js';
import { matchIndex } from './exercises/logs.js';
import { addCopy, hasCopy, loadCode, loadCopies } from './storage.js';
import { Workbench } from './workbench.svelte.js';

const linkProblems = {
  damaged: 'This link is incomplete or corrupt.',
  'too-long': 'This link exceeds the lab’s size limit.',
  newer: 'This link is from a later version of the lab.',
  'no-copy':
    'This address names code that another browser has stored. To share code, use Copy link.',
};

/** A link's content is in the hash, which no server gets or limits. */
export function addressOf({ id }: Exercise, packed: string | null = null): string {
  return `?lab=${id}${packed === null ? '' : `#/cluster?work=${packed}`}`;
}

/**
 * A link is only a starting point. The first edit makes a stored copy, which the address then
 * names.
 */
const addressOfCopy = (exercise: Exercise, copy: string | null) =>
  addressOf(exercise) + (copy === null ? '' : `&copy=${encodeURIComponent(copy)}`);

/** A link's content is gzip, whose last bytes are a checksum and the length. */
const idOfLink = ({ id }: Exercise, packed: string) => `${id}.${packed.slice(-12)}`;

/** Keeps the address and the open exercise in step. */
class Lab {
  bench = $state.raw<Workbench>();
  /** Why the address could not be opened as it is. */
  problem = $state<string | null>(null);
  /** The stored copies of the link that the address names. */
  copies = $state.raw<readonly string[]>([]);
  #address: string | null = null;

  async followAddress(playground: Playground): Promise<void> {
    const query = new URLSearchParams(location.search);
    const id = query.get('lab') ?? '';
    const packed = new URLSearchParams(location.hash.split('?')[1]).get('work');
    const exercise = exercises.find((one) => one.id === id) ?? grantVote;
    const copy = packed === null ? query.get('copy') : null;
    const address = packed === null ? addressOfCopy(exercise, copy) : addressOf(exercise, packed);
    if (address === this.#address) return;
    this.#address = address;
    const link =
      packed === null ? copyOf(exercise, copy) : complete(await unpackWork(packed), exercise);
    if (address !== this.#address) return;

    const linkId = packed === null ? null : idOfLink(exercise, packed);
    this.copies = linkId === null ? [] : loadCopies(linkId);
    this.problem = null;
    if (typeof link === 'string') this.problem = `${linkProblems[link]} Your own code is shown.`;
    else if (id !== '' && id !== exercise.id) this.problem = `There is no exercise “${id}”.`;
    const showRun = (run: Run | undefined) => {
      // The board writes its time into the address, and the playground drops a hash that has a time.
      replaceAddress(this.#address ?? address);
      playground.open({ seed: 0, fault: null, job: null, actions: [], until: 0, lab: run });
    };
    const edited = (edit: string | null) => {
      const named = addressOfCopy(exercise, edit);
      if (linkId !== null && edit !== null && named !== this.#address) addCopy(linkId, edit);
      // Without a clipboard, Copy link has left its link in the address.
      if (named !== this.#address || location.hash.includes('work=')) replaceAddress(named);
      this.#address = named;
    };
    this.bench?.close();
    this.bench =
      typeof link === 'string'
        ? new Workbench(exercise, null, null, showRun, edited)
        : new Workbench(exercise, link, copy, showRun, edited);
    showRun(this.bench.run);
  }

  /** Opens an exercise with the visitor's own code, or with a stored copy of a link. */
  async open(
    playground: Playground,
    exercise: Exercise,
    copy: string | null = null,
  ): Promise<void> {
    const address = addressOfCopy(exercise, copy);
    if (address === this.#address) return;
    keepAddress();
    replaceAddress(address);
    await this.followAddress(playground);
  }
}

function copyOf(exercise: Exercise, copy: string | null): Work | 'no-copy' | null {
  if (copy === null) return null;
  const rules = rulesOf(exercise);
  if (!rules.every((rule) => hasCopy(rule, copy))) return 'no-copy';
  return { codes: Object.fromEntries(rules.map((rule) => [rule.id, loadCode(rule, copy)])) };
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
