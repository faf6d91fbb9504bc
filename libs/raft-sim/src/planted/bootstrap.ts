import type { FoundingClaim } from '@quorate/raft';
import type { Reply } from '@quorate/raft/internals';
import type { SystemUnderTest } from '../system-under-test.js';
import { type PrivateNodeParts, type Planted, withNode } from './planted.js';
import { wrongLists } from './conditions.js';

type Claimed = (reply: Reply, blank: FoundingClaim, id: string) => Reply;

/** The product with a bootstrapper that gets changed answers from the other nodes. */
function withAnswers(
  claimed: Claimed,
  changed: Partial<PrivateNodeParts['bootstrapper']> = {},
): Partial<SystemUnderTest> {
  return withNode(({ bootstrapper }) => {
    const { list: initialMembers, peers } = bootstrapper;
    const blank = { initialMembers, contactedBy: null };
    const probe = async (address: string) => {
      const asked = initialMembers.find((each) => each.address === address)?.id ?? '';
      return claimed(await peers.probe(address), blank, asked);
    };
    Object.assign(bootstrapper, changed, { peers: { probe } });
  });
}

/** Faults in forming a cluster (cluster/bootstrap). */
export const bootstrapFaults: readonly Planted[] = [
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
      { claims: { otherCluster: null } },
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
  {
    name: 'ignores-its-successor',
    what: 'a member of a replaced cluster goes on after the recovered node has rejected it',
    product: withNode(({ claims }) => {
      claims.rejectedBy = () => undefined;
    }),
    breaks: ['oneServes'],
    weather: { hasInitialMembers: false },
  },
  {
    name: 'ignores-its-former-members',
    what: 'a recovered node serves although another survivor was recovered before it',
    product: withNode(({ claims }) => {
      claims.isMissing = () => false;
    }),
    breaks: ['oneServes'],
    weather: { hasInitialMembers: false, hasAutopilot: false },
  },
  {
    name: 'compares-address-spellings',
    what: 'a recovered node does not recognise its former address under another name',
    product: withNode(({ claims }) => {
      claims.isItself = () => false;
    }),
    breaks: ['oneServes'],
    weather: { hasInitialMembers: false, hasAutopilot: false },
  },
  {
    name: 'takes-over-without-waiting',
    what: 'a recovered node serves before its old cluster has had time to contact it',
    product: withNode(({ takeover }) => {
      takeover.wait = () => undefined;
    }),
    breaks: ['oneServes'],
    weather: { hasInitialMembers: false, hasAutopilot: false },
  },
];
