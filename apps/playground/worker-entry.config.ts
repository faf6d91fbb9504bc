import type { Plugin } from 'vite';

const suffix = '?entry-url';

/**
 * `import url from './file.ts?entry-url'` makes the file a second entry of the page's build. Vite's own workers get a
 * build of their own, so a browser would load everything twice that both page and worker use.
 *
 * @param pageChunk the chunk that needs a document. The build fails if the worker could load it.
 */
export function workerEntry(pageChunk: string): Plugin {
  const workers = new Set<string>();
  return {
    name: 'worker-entry',
    enforce: 'pre',
    load(id) {
      if (!id.endsWith(suffix)) return null;
      const entry = id.slice(0, -suffix.length);
      const chunk = this.emitFile({ type: 'chunk', id: entry, preserveSignature: false });
      workers.add(chunk);
      return `export default import.meta.ROLLUP_FILE_URL_${chunk};`;
    },
    generateBundle(_options, bundle) {
      const entries = [...workers].map((worker) => this.getFileName(worker));
      const files = new Set(entries);
      for (const file of files) {
        const chunk = bundle[file];
        if (chunk?.type !== 'chunk') continue;
        for (const imported of [...chunk.imports, ...chunk.dynamicImports]) {
          if (entries.includes(imported)) {
            this.error(
              `${file} imports the worker's entry, which WebKit would run again. Add the modules that both use to the group "cluster" in vite.config.ts.`,
            );
          }
          const target = bundle[imported];
          if (target?.type === 'chunk' && target.name === pageChunk) {
            this.error(
              `The worker cannot run ${imported}, but ${file} imports it. Add the modules that both use to the group "shared" in vite.config.ts.`,
            );
          }
          files.add(imported);
        }
      }
    },
  };
}
