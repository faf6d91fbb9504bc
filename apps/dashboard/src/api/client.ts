// A module of its own, so that the client is no part of a page's first script.
export { connectNode } from '@quorate/client';
