import type { SchemaObject } from '@nestjs/swagger';
import * as contract from '@quorate/contract';
import { z } from 'zod';

/**
 * Objects get the names under which the contract exports them, and so do the types of generated clients. The fields of
 * a query or path become parameters, so these need no name.
 */
const names = new Map<unknown, string>(
  Object.entries(contract)
    .filter(([id, schema]) => schema instanceof z.ZodObject && !/(Query|Path)$/.test(id))
    .map(([id, schema]) => [schema, id]),
);

/** An application that embeds the node shares zod's global registry, and would list these names in its own document. */
class NamedSchemas extends z.core.$ZodRegistry<z.GlobalMeta> {
  override get(schema: z.core.$ZodType): z.GlobalMeta | undefined {
    const [meta, id] = [z.globalRegistry.get(schema), names.get(schema)];
    return id === undefined ? meta : { ...meta, id };
  }
}

/** Describes answers like inputs, which allow further fields: a later version of a node can add some. */
export function convertSchema(schema: z.ZodType): {
  schema: SchemaObject;
  components: Record<string, SchemaObject>;
} {
  const json = JSON.stringify(
    z.toJSONSchema(schema, { target: 'openapi-3.0', io: 'input', metadata: new NamedSchemas() }),
    withNullInEnum,
  );
  const { definitions = {}, ...converted } = JSON.parse(
    json.replaceAll('#/definitions/', '#/components/schemas/'),
  ) as SchemaObject & { definitions?: Record<string, SchemaObject> };
  return { schema: converted, components: definitions };
}

/** In OpenAPI 3.0, `nullable` alone does not allow null for an enum. */
function withNullInEnum(
  _name: string,
  value: { nullable?: boolean; enum?: unknown[] } | null | undefined,
): unknown {
  if (value?.nullable !== true || value.enum === undefined) return value;
  return { ...value, enum: [...new Set([...value.enum, null])] };
}
