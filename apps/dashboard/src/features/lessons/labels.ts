import type { Catalogue } from '../../i18n/catalogue.js';

/**
 * The labels that lessons name, and where the page has them. So a lesson shows each label exactly as the page does, in
 * every language. `node` is the node that the lesson writes after a label, as in `**Confirm kill {a}**`.
 */
export const labels: Readonly<Record<string, (t: Catalogue, node: string) => string>> = {
  '···': () => '···',
  Apply: (t) => t.chaos.plan.apply,
  'Change the membership': (t) => t.members.draft.apply,
  Commit: (t) => t.overview.commit,
  'Confirm isolate': (t, node) => t.chaos.isolate.confirm(node),
  'Confirm kill': (t, node) => t.actions.processes.kill.confirm(node),
  'Confirm pause': (t, node) => t.actions.processes.pause.confirm(node),
  Get: (t) => t.keys.verbs.get,
  'Heal all': (t) => t.chaos.heal.all,
  Isolate: (t) => t.chaos.isolate.label,
  Join: (t) => t.actions.join.label,
  'Keep as learner': (t) => t.members.wizard.stay,
  Key: (t) => t.keys.key,
  Keys: (t) => t.keys.title,
  Kill: (t) => t.actions.processes.kill.label,
  'Last entry': (t) => t.overview.last,
  Logs: (t) => t.stage.log.title,
  Nodes: (t) => t.overview.nodes,
  'not a member': (t) => t.members.draft.targets.out,
  Partition: (t) => t.chaos.partition.title,
  Pause: (t) => t.actions.processes.pause.label,
  Resume: (t) => t.actions.processes.resume.label,
  Set: (t) => t.keys.verbs.set,
  'Several changes at once': (t) => t.members.draft.title,
  Start: (t) => t.actions.processes.start.label,
  'Start a new node': (t) => t.members.wizard.startNew,
  Value: (t) => t.keys.value,
  voter: (t) => t.members.draft.targets.voter,
};
