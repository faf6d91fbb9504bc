import type { FoundingClaim } from '@quorate/raft';
import type { FounderPorts, Reply } from '@quorate/raft/internals';
import type { Product } from '../product.js';
import { withNode } from './broken-node.js';
import type { Planted } from './planted.js';
import { wrongLists } from './conditions.js';

type Claimed = (reply: Reply, blank: FoundingClaim, id: string) => Reply;

/** The product with a founder that gets changed answers from the other nodes. */
function withAnswers(claimed: Claimed, changed: Partial<FounderPorts> = {}): Partial<Product> {
  return withNode(({ formation }) => {
    const { list: initialMembers, ports } = formation.founder;
    const blank = { initialMembers, contactedBy: null };
    const ask = ports.probe.bind(ports);
    const probe: FounderPorts['probe'] = (address, done) => {
      const asked = initialMembers.find((each) => each.address === address)?.id ?? '';
      ask(address, (reply) => done(claimed(reply, blank, asked)));
    };
    Object.assign(ports, changed, { probe });
  });
}

/** Faults in forming a cluster (cluster/founding/rule.ts). */
export const foundingFaults: readonly Planted[] = [
  {
    name: 'founds-without-the-silent',
    what: 'treats a listed member that does not answer as an empty node',
    product: withAnswers((reply, founding, nodeId) => {
      if ('identity' in reply) return reply;
      const identity = {
        nodeId,
        incarnation: 'unknown',
        clusterId: null,
        attributes: {},
        founding,
      };
      return { identity };
    }),
    breaks: ['oneCluster'],
    weather: { hasInitialMembers: true },
  },
  {
    name: 'founds-beside-a-cluster',
    what: 'treats a listed member with a log as an empty node, and ignores that a cluster has contacted it',
    product: withAnswers(
      (reply, founding) => {
        if (!('identity' in reply)) return reply;
        return { identity: { ...reply.identity, founding, clusterId: null } };
      },
      { claim: () => ({ contactedBy: null }) },
    ),
    breaks: ['oneCluster', 'goodMessages'],
    weather: { hasInitialMembers: true },
  },
  {
    name: 'founds-with-any-list',
    what: 'founds at once, and does not compare its list of initial members with those of the others',
    product: withAnswers(
      (reply, { initialMembers }) => {
        if (!('identity' in reply) || reply.identity.founding === undefined) return reply;
        const founding = { ...reply.identity.founding, initialMembers };
        return { identity: { ...reply.identity, founding } };
      },
      { waitMs: 0 },
    ),
    breaks: ['oneCluster', 'liveness'],
    weather: wrongLists,
    nodes: 7,
  },
];
