import type { OpenAPIObject } from '@nestjs/swagger';

export interface Operation {
  readonly method: string;
  /** As in the document, for example `/kv/{key}`. */
  readonly route: string;
  /** With a value for each parameter. */
  readonly path: string;
  readonly operationId: string;
  readonly tags: readonly string[];
  readonly parameters: readonly {
    readonly name: string;
    readonly in: string;
    readonly required: boolean;
  }[];
  readonly requestBody?: { readonly content: object };
  readonly responses: Readonly<Record<string, object>>;
  readonly 'x-role': string;
  readonly 'x-limited'?: string;
}

export function operationsIn({ paths }: OpenAPIObject): Operation[] {
  return Object.entries(paths).flatMap(([route, methods]) =>
    Object.entries(methods as Record<string, Operation>).map(([method, operation]) => ({
      ...operation,
      method: method.toUpperCase(),
      route,
      path: route.replace(/{\w+}/, '9'),
    })),
  );
}
