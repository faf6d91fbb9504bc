import { catalogue } from '../src/lessons/catalogue.js';
import type { Action, Moment } from '../src/protocol.js';

export function request(node: string | null, route: string, body: object | null = null): Action {
  const [method = '', path = ''] = route.split(' ');
  return {
    type: 'request',
    request: { node, method, path, headers: {}, body: body && JSON.stringify(body) },
  };
}

export function fault(node: string, peer: string, effect: object, ttlMs = 1_500): Action {
  return request(node, 'POST /faults', {
    peer,
    effect,
    ttlMs,
    direction: 'both',
    owner: 'visitor',
  });
}

const machine = (node: string, action: string) =>
  request(null, `POST /api/nodes/${node}/${action}`);

const empty: Moment = { seed: 1, fault: null, job: null, actions: [], until: 10_000 };

/** One action every half second. */
export function visit(...actions: Action[]): Moment {
  return { ...empty, actions: actions.map((action, i) => ({ ...action, at: 1_000 + i * 500 })) };
}

/** Together these use each kind of action. */
export const visits: Readonly<Record<string, Moment>> = {
  data: visit(
    request('n1', 'PUT /kv/a', {}),
    request('n2', 'PUT /kv/b?ttlMs=2000', {}),
    request('n3', 'GET /kv/a'),
    request('n2', 'POST /sessions'),
    request('n1', 'POST /snapshot'),
    request('n3', 'DELETE /kv/a'),
  ),
  machines: visit(
    ...['kill', 'start', 'clock-fast', 'pause', 'resume', 'power-cut', 'start', 'torn-write'].map(
      (action) => machine('n1', action),
    ),
    request('n2', 'PUT /kv/a', {}),
    machine('n1', 'lose-disk'),
    machine('n2', 'restart'),
  ),
  network: visit(
    { type: 'expire-timer', node: 'n2' },
    fault('n1', 'n2', { type: 'loss', chance: 0.5 }),
    fault('n1', 'n3', { type: 'delay', ms: 80 }),
    request('n1', 'PUT /kv/a', {}),
    fault('n1', 'n2', { type: 'cut' }),
    fault('n1', 'n3', { type: 'flap', cutMs: 900, wholeMs: 100 }),
  ),
  members: visit(
    request(null, 'POST /api/nodes'),
    request('n2', 'POST /members/changes', {
      changes: [{ type: 'add', id: 'n4', address: 'localhost:9003' }],
    }),
    request('n1', 'POST /leadership/transfer?to=n3'),
    request('n3', 'POST /members/changes', { changes: [{ type: 'remove', id: 'n1' }] }),
  ),
};

/** A run of each kind that a link can contain. */
export const sampleRuns: Readonly<Record<string, Moment>> = {
  ...visits,
  simulator: { ...empty, job: { type: 'seed', run: { seed: 1, nodes: 3 } } },
  ...Object.fromEntries(catalogue.map(({ id }) => [id, { ...empty, script: id, until: 7_000 }])),
};
