import { parseMemberList } from '@quorate/raft';
import { z } from 'zod';

const example = 'n1=host1:9000,n2=host2:9000,n3=host3:9000';

export const InitialMembers = z.string().transform((text, context) => {
  const { members, faults } = parseMemberList(text);
  for (const fault of faults) context.addIssue(`${fault}: must be like ${example}`);
  return members;
});
