import type { Transport } from './transport.js';

/** Bundlers take this file for browsers, where nothing is faster than `fetch`. */
export const ownTransport: Transport = (url, request) => fetch(url, request);
