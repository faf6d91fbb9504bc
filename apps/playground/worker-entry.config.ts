import type { Plugin } from 'vite';

const suffix = '?entry-url';

/**
 * `import url from './file.ts?entry-url'` makes the file a second entry of the page's build. Vite's own workers get a
 * build of their own, so a browser would load everything twice that both page and worker use.
 */
export function workerEntry(): Plugin {
  return {
    name: 'worker-entry',
    enforce: 'pre',
    load(id) {
      if (!id.endsWith(suffix)) return null;
      const entry = id.slice(0, -suffix.length);
      const chunk = this.emitFile({ type: 'chunk', id: entry, preserveSignature: false });
      return `export default import.meta.ROLLUP_FILE_URL_${chunk};`;
    },
  };
}
