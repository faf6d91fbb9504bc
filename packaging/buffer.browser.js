import { Buffer as PortableBuffer } from 'buffer/index.js';

/** A page's own global comes first, so that the library returns instances of that class. */
export const Buffer = globalThis.Buffer ?? PortableBuffer;
