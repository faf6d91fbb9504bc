import type { INestApplication } from '@nestjs/common';
import { DocumentBuilder, type OpenAPIObject, SwaggerModule } from '@nestjs/swagger';
import { WatchEvent } from '@quorate/contract';
import { z } from 'zod';
import { listings } from '../kv/descriptions.js';
import { versions } from '../version.js';
import { convertSchema } from './convert-schema.js';

const description =
  'A replicated key-value store. Every node takes every request: a follower passes on what only the leader can do. ' +
  'In an error, `outcome` says whether the change may have been applied. Only a node with `QUORATE_TOKENS_FILE` needs a token. ' +
  'A token can be limited to prefixes, which `GET /access` shows. A request beyond them gets 403 `outside-limits`.';

export function createDocument(app: INestApplication): OpenAPIObject {
  const head = new DocumentBuilder()
    .setTitle('Quorate')
    .setDescription(description)
    .setVersion(versions.version)
    .setLicense('MIT', 'https://opensource.org/license/mit')
    .addServer('.', 'this node')
    .addBearerAuth({ type: 'http', bearerFormat: 'token' })
    .addTag('keys', 'Read, write, list and watch keys.')
    .addTag('short forms', 'They also take their parameters in a form or in JSON.')
    .build();
  // An answer that is not only JSON can only refer to its schemas, so they are added here.
  const { components } = convertSchema(z.object({ ...listings, WatchEvent }));
  head.components = { ...head.components, schemas: components };
  // Hundreds of answers have the same schema, and the node sends no heartbeat while it converts them.
  const converted = new Map<unknown, ReturnType<typeof convertSchema>>();
  const document = SwaggerModule.createDocument(app, head, {
    operationIdFactory: (_controller, method) => method,
    standardSchemaConverter: (schema) => {
      if (!converted.has(schema)) converted.set(schema, convertSchema(schema as z.ZodType));
      return converted.get(schema);
    },
  });
  return { ...document, paths: Object.fromEntries(Object.entries(document.paths).map(withName)) };
}

/** The router's wildcard cannot have a name. */
function withName<Item>([path, item]: [string, Item]): [string, Item] {
  const name = path.startsWith('/kv/') ? 'key' : 'name';
  const named = JSON.stringify(item).replaceAll('"name":"*"', `"name":"${name}"`);
  return [path.replace('{path}', `{${name}}`), JSON.parse(named) as Item];
}
