export * from '../libs/raft/dist/browser.js';
export * from '@quorate/typed';
