import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { root } from '../lib/workspace.mjs';

const languages = {
  code: 'ts|tsx|typescript|js|mjs|javascript',
  shell: 'sh',
  output: 'text',
  nginx: 'nginx',
};

export function samplesOf(page, ...kinds) {
  const text = readFileSync(resolve(root, page), 'utf8');
  const fence = kinds.map((kind) => languages[kind]).join('|');
  return text.match(new RegExp(`(?<=\`\`\`(?:${fence})\\n).*?(?=\`\`\`)`, 'gs')) ?? [];
}
