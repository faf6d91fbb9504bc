import { type KeyedRequest, value } from './cluster.js';

const read: KeyedRequest = {
  method: 'GET',
  path: (key) => `/kv/${key}`,
  body: () => null,
  contentType: null,
};

/** Requests of Quorate's REST API. The service on hashicorp/raft answers them, too. */
export const keyRequests = {
  write: { ...read, method: 'PUT', body: () => value },
  read,
} satisfies Record<string, KeyedRequest>;
