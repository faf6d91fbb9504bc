import { readFileSync } from 'node:fs';

const languages = { code: 'ts|tsx|typescript|js|mjs|javascript', shell: 'sh' };

export function samplesOf(page, ...kinds) {
  const text = readFileSync(new URL(`../../${page}`, import.meta.url), 'utf8');
  const fence = kinds.map((kind) => languages[kind]).join('|');
  return text.match(new RegExp(`(?<=\`\`\`(?:${fence})\\n).*?(?=\`\`\`)`, 'gs')) ?? [];
}
