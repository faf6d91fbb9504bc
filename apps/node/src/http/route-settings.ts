/** What the server knows of a route before NestJS gets the request. `Endpoint` stores it in the route's `config`. */
export interface RouteSettings {
  readonly changesState?: boolean;
  readonly takesBody?: boolean;
  readonly isAudited?: boolean;
}

export function settingsOf({ config = {} }: { readonly config?: object }): RouteSettings {
  return config;
}
