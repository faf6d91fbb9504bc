import { authorityIn, certificatesIn, createAuthority, hasKey } from './authority.js';
import type { Draft } from './draft.js';
import { refuse } from './lists.js';

/** The key of the new authority between steps 1 and 2. */
const nextFile = 'ca-next.key';

/**
 * One of three steps, between which the files are copied to the nodes: all trust the new authority, it signs their
 * certificates, and none trusts the old one. Each step can be repeated.
 * @returns warnings
 */
export async function replaceAuthority(draft: Draft, step: string): Promise<string[]> {
  const trusted = certificatesIn(draft.read('ca.pem'));
  const next = draft.find(nextFile);
  const isNextTrusted = next !== null && trusted.some((cert) => hasKey(cert, next));

  if (step === '1') {
    if (isNextTrusted) return [];
    if (trusted.length > 1) refuse('Run --replace-authority 3 first');
    const { key, cert } = await createAuthority();
    draft.write(nextFile, key);
    draft.write('ca.pem', [...trusted, cert].join(''));
  } else if (step === '2') {
    if (next === null && trusted.length > 1) return [];
    if (!isNextTrusted) refuse('Run --replace-authority 1 first');
    draft.write('ca.key', next);
    draft.remove(nextFile);
  } else {
    if (next !== null) refuse('Run --replace-authority 2 first');
    if (trusted.length === 1) {
      return ['ca.pem has no old authority. A replacement begins with step 1.'];
    }
    draft.write('ca.pem', authorityIn(trusted.join(''), draft.read('ca.key')).cert);
  }
  return [];
}
