import type { SchemaObject } from '@nestjs/swagger';
import * as contract from '@quorate/contract';
import { z } from 'zod';

/**
 * Objects get the names under which the contract exports them, and so do the types of generated clients. The fields of
 * a query or path become parameters, so these need no name.
 */
const names = new Map<unknown, string>([
  ...Object.entries(contract)
    .filter(([id, schema]) => schema instanceof z.ZodObject && !/(Query|Path)$/.test(id))
    .map(([id, schema]) => [schema, id] as const),
  [contract.WatchEvent, 'WatchEvent'],
  ...contract.WatchEvent.options.map((event) => [event, `Watch${kindOf(event)}Event`] as const),
  ...contract.WatchedChange.options.map((change) => [change, `Watched${kindOf(change)}`] as const),
]);

/** The first value that the field `type` allows, with a capital letter. */
function kindOf({ shape }: z.ZodObject<{ type: z.ZodType }>): string {
  const [type] =
    shape.type instanceof z.ZodLiteral ? shape.type.values : (shape.type as z.ZodEnum).options;
  return String(type).replace(/^./, (first) => first.toUpperCase());
}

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
    (_name, value: SchemaObject | null | undefined) => value && portable(value),
  );
  const { definitions = {}, ...converted } = JSON.parse(
    json.replaceAll('#/definitions/', '#/components/schemas/'),
  ) as SchemaObject & { definitions?: Record<string, SchemaObject> };
  return { schema: converted, components: definitions };
}

/** Rewrites what zod writes for OpenAPI 3.0, where validators of JSON Schema would refuse it or read it differently. */
function portable(schema: SchemaObject): SchemaObject {
  const { exclusiveMinimum, ...inclusive } = schema;
  // JSON Schema expects a number in `exclusiveMinimum`, and OpenAPI 3.0 a boolean.
  if (exclusiveMinimum === true) return { ...inclusive, not: { enum: [schema.minimum] } };
  // `nullable` only extends the `type` beside it. It allows null neither in an enum nor in a reference.
  const { nullable, allOf, ...others } = schema;
  if (nullable !== true) return schema;
  if (allOf) return { ...others, anyOf: [...allOf, { type: 'object', nullable, enum: [null] }] };
  const values = schema.enum as unknown[] | undefined;
  return values ? { ...schema, enum: [...new Set([...values, null])] } : schema;
}
