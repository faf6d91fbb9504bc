import type { Client } from '@quorate/client';
import { embed, type EmbedOptions } from '@quorate/embed';
import { beforeAll } from 'vitest';

/** Starts a node for the tests of a file. Each call of the result gives a client without keys. */
export function oneNode(variables?: EmbedOptions['variables']): () => Client {
  let db: Client;
  let clients = 0;
  beforeAll(async () => {
    const node = await embed({ inMemory: true, variables });
    ({ db } = node);
    return () => node.close();
  });
  return () => db.withPrefix(`${clients++}/`);
}
