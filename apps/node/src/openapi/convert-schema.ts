import type { StandardSchemaConverter } from '@nestjs/swagger';
import * as contract from '@quorate/contract';
import { z } from 'zod';

// Objects get the names under which the contract exports them, and so do the types of generated clients. The fields of
// a query become parameters, so a query needs no name.
for (const [id, schema] of Object.entries(contract)) {
  if (schema instanceof z.ZodObject && !id.endsWith('Query')) {
    z.globalRegistry.add(schema, { ...schema.meta(), id });
  }
}

/** Describes answers like inputs, which allow further fields: a later version of a node can add some. */
export const convertSchema: StandardSchemaConverter = (schema) => {
  if (!(schema instanceof z.ZodType)) return undefined;
  const { definitions = {}, ...converted } = z.toJSONSchema(schema, {
    target: 'openapi-3.0',
    io: 'input',
  });
  return { schema: converted, components: definitions as Record<string, object> };
};
