// The browser's entry is named by its path, because the package's bundler sets no `browser` condition.
export * from '../libs/raft/dist/browser.js';
export * from '@quorate/typed';
