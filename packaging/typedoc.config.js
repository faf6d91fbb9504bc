// `npm run docs`: makes the API reference from the built types of the entries.
import { Comment, CommentTag, Converter, ReflectionKind } from 'typedoc';
import { entries, pathOf } from './entries.js';

/** The first page of `quorate/raft` shows these. All its other exports are on a page of their own. */
const mainExports = {
  'Typed state': /^(replicate|Replicated|ReplicatedState|ReplicatedOptions|ReplicateOptions)$/,
  'Node and state machine': /^(RaftNode(Options)?|StateMachine|Membership|Session|Deadlines)$/,
  'Storage and network': /^((file|memory)(Log|Snapshots)|tcpTransport|memoryNetwork)$/,
  Placement: /^(fromEnvironment|inMemory|parseMemberList)$/,
  'Backup and recovery': /^(readBackup|planRecovery|recoverVolume|forgetCluster)$/,
  Errors: /Error(Code)?$/,
};

function arrange(context) {
  const { project } = context;
  // TypeDoc creates the modules in the order of the entry points.
  Object.keys(entries).forEach((name, n) => (project.children[n].name = `quorate/${name}`));
  // TypeDoc validates one package. Each type that the library names must be exported and documented.
  project.packageName = '@quorate/raft';

  // A type of the contract shares its name with its schema, which the client does not export.
  for (const alias of project.getReflectionsByKind(ReflectionKind.TypeAlias)) {
    if (alias.type?.package === 'zod' && alias.type.name.startsWith('Zod')) {
      project.removeReflection(alias);
    }
  }

  const raft = project.getChildByName(['quorate/raft']);
  const others = context
    .withScope(raft)
    .createDeclarationReflection(ReflectionKind.Namespace, undefined, undefined, 'Other exports');
  others.comment = new Comment([
    {
      kind: 'text',
      text: 'Supporting types and helpers. Import them from quorate/raft. Those that the manual does not name may change in any release.',
    },
  ]);
  for (const child of raft.children.filter((child) => child !== others)) {
    const category = Object.keys(mainExports).find((name) => mainExports[name].test(child.name));
    if (category === undefined) {
      raft.removeChild(child);
      child.parent = others;
      others.addChild(child);
    } else {
      const comment = child.signatures?.[0].comment ?? (child.comment ??= new Comment());
      comment.blockTags.push(new CommentTag('@category', [{ kind: 'text', text: category }]));
    }
  }
}

export default {
  name: 'Quorate',
  // These are globs, which need forward slashes also on Windows.
  entryPoints: Object.values(entries).map(({ types }) => types.replaceAll('\\', '/')),
  tsconfig: 'tsconfig.docs.json',
  plugin: ['typedoc-plugin-zod', (app) => app.converter.on(Converter.EVENT_RESOLVE_BEGIN, arrange)],
  out: pathOf('docs/api'),
  readme: 'none',
  logLevel: 'Warn',
  skipErrorChecking: true,
  githubPages: false,
  disableSources: true,
  excludePrivate: true,
  excludeInternal: true,
  excludeExternals: true,
  sortEntryPoints: false,
  categoryOrder: [...Object.keys(mainExports), '*'],
  validation: { notExported: true, invalidLink: true, notDocumented: true },
  requiredToBeDocumented: ['Class', 'Interface', 'Function', 'TypeAlias'],
};
