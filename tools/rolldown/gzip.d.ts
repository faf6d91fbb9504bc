import type { Plugin } from 'vite';

export const gzip: Plugin;
