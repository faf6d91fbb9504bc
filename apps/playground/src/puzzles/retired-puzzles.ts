/** The puzzle that has replaced each retired one. Links and stored progress can name either. */
export const successors: ReadonlyMap<string, string> = new Map([
  ['two-leaders', 'old-and-new-leader'],
  ['both-commit', 'old-and-new-leader'],
  ['two-of-five-down', 'the-last-copy'],
  ['elect-the-straggler', 'catch-up-and-win'],
  ['lose-a-write', 'lose-a-write-unnoticed'],
  ['read-an-old-value', 'read-at-the-old-leader'],
  ['the-missing-rule', 'find-the-rule'],
]);
