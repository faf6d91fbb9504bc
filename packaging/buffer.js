// A browser gets `buffer.browser.js` in place of this file.
export const { Buffer } = globalThis;
