import type { Catalogue } from '../../i18n/catalogue.js';
import { integer } from '../../i18n/notation.js';

export const lessons: Catalogue['lessons'] = {
  title: 'Lektionen',
  lead: 'Lernen Sie Raft in kleinen Schritten, auf diesem Cluster. Jede Lektion dauert zwei oder drei Minuten.',
  all: 'Alle Lektionen',
  again: 'Neu beginnen',
  close: 'Lektionen schließen',
  starting: 'Ein neuer Cluster startet…',
  choose: 'Wählen Sie eine Antwort. Dann können Sie es ausprobieren.',
  tryIt: 'Probieren Sie es aus.',
  atOnce: 'Jetzt ausführen',
  right: 'Das war richtig.',
  wrong: 'Sie haben etwas anderes erwartet.',
  answer: (answer) => `Die Antwort ist: ${answer}.`,
  remember: 'Zum Merken',
  next: 'Nächste Lektion',
  preparation: {
    begins: (voters) =>
      `Diese Lektion beginnt mit ${integer(voters)} Votern, die alle funktionieren.`,
    fewer: (now) =>
      `Jetzt sind es ${integer(now)}. Klicken Sie unter [Mitglieder](members) auf **Start a new node**, dann auf **Join**.`,
    more: (now) =>
      `Jetzt sind es ${integer(now)}. Entfernen Sie einen unter [Mitglieder](members).`,
    noLearners:
      'Entfernen Sie die Learner unter [Mitglieder](members), oder machen Sie sie zu Votern.',
    learners: (wanted) =>
      `Außerdem sind ${integer(wanted)} Learner nötig. Klicken Sie unter [Mitglieder](members) auf **Start a new node**, dann auf **Keep as learner** und **Join**.`,
    repair:
      'Starten Sie in der [Übersicht](overview) die Knoten, die nicht funktionieren, oder setzen Sie sie fort. Wenn es Störungen gibt, klicken Sie auf **Heal all**.',
  },
};
