import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { Commands, textOf } from './shipped.js';

const loop = new Commands('../docs/operations/deploy.md').with('--for=create');

/** Prints the deleted pods. The pod `$UNREADY` is unready from the deletion number `$AFTER` on. */
const kubectl = `deleted=0
kubectl() {
  case "$*" in
    delete*) deleted=$((deleted + 1)); printf %s "\${2#pod/quorate-}" ;;
    *=Ready*"$UNREADY"*) [ "$deleted" -lt "$AFTER" ] ;;
  esac
}`;

it('applying the manifest restarts no pod', () => {
  const documents = parseAllDocuments(textOf('kubernetes.yaml'));
  const nodes = documents.find((document) => document.get('kind') === 'StatefulSet');
  expect(nodes?.getIn(['spec', 'updateStrategy', 'type'])).toBe('OnDelete');
});

it.each([
  ['replaces every pod of a healthy cluster', 'none', 0, '210', 0],
  ['deletes no pod while another is unready', 'quorate-0', 0, '', 1],
  ['stops when a new pod does not become ready', 'quorate-2', 1, '2', 1],
  ['stops when an old pod fails meanwhile', 'quorate-0', 1, '2', 1],
])('the upgrade loop %s', (_, unready, after, stdout, status) => {
  const env = { UNREADY: unready, AFTER: String(after) };
  const result = spawnSync('/bin/sh', ['-c', `${kubectl}\n${loop}`], { env, encoding: 'utf8' });
  expect(result).toMatchObject({ stdout, status });
});
