import type { Plugin } from 'vite';

export const uplotLocale: Plugin;
