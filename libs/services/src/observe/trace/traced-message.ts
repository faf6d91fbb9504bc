import type { TracedMessage } from '@quorate/contract';
import type { AppendRequest, Message } from '@quorate/raft';

/** Replaces the data in a message by its size, and keeps the other fields. */
export function tracedMessage(message: Message): TracedMessage {
  switch (message.type) {
    case 'append-request': {
      const { entries, ...fields } = message;
      return entries.length === 0 ? fields : { ...fields, entries: summaryOf(message) };
    }
    case 'propose-request': {
      const { commands, ...fields } = message;
      const bytes = commands.reduce((sum, { data }) => sum + data.length, 0);
      return { ...fields, commands: commands.length, bytes };
    }
    case 'snapshot-request': {
      const { snapshot, data, ...fields } = message;
      const { index, term: snapshotTerm, bytes } = snapshot;
      return { ...fields, index, snapshotTerm, bytes, piece: data.length };
    }
    case 'membership-request': {
      const { change, ...fields } = message;
      const changes = change.changes.map((each) => {
        return `${each.type} ${each.type === 'add' ? each.member.id : each.id}`;
      });
      return { ...fields, changes: changes.join(', ') };
    }
    default:
      return { ...message };
  }
}

function summaryOf({ prevIndex, entries }: AppendRequest): TracedMessage['entries'] {
  let bytes = 0;
  const terms = new Set<number>();
  for (const { term, data } of entries) {
    bytes += data.length;
    terms.add(term);
  }
  return { from: prevIndex + 1, to: prevIndex + entries.length, bytes, terms: [...terms] };
}
