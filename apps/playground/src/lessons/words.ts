import type { Language } from './lesson.js';

const en = {
  lessons: 'Lessons',
  intro: 'Each takes about two minutes. Time stops where Raft decides, and you predict the result.',
  unknown: (id: string) => `There is no lesson “${id}”.`,
  finished: 'finished',
  close: 'Close the lessons',
  step: (number: number, count: number) => `Step ${number} of ${count}`,
  client: 'Client',
  noValue: 'no value',
  addOne: 'add 1',
  predicted: (answer: string) => `Your prediction: ${answer}`,
  right: 'You were right.',
  wrong: (answer: string) => `Not quite. The answer: ${answer}.`,
  skip: 'Skip to the result',
  left: 'The cluster is yours now: try what you like. The lesson waits.',
  past: 'You are looking at an earlier moment. The lesson waits.',
  resume: 'Back to the lesson',
  paper: 'Raft paper',
  thesis: 'Ongaro’s thesis',
  next: (title: string) => `Next: ${title}`,
  all: 'All lessons',
};

const de: typeof en = {
  lessons: 'Lektionen',
  intro:
    'Jede dauert etwa zwei Minuten. Die Zeit hält an, wo Raft entscheidet, und Sie sagen das Ergebnis voraus.',
  unknown: (id) => `Es gibt keine Lektion „${id}“.`,
  finished: 'abgeschlossen',
  close: 'Lektionen schließen',
  step: (number, count) => `Schritt ${number} von ${count}`,
  client: 'Client',
  noValue: 'kein Wert',
  addOne: 'plus 1',
  predicted: (answer) => `Ihre Vorhersage: ${answer}`,
  right: 'Das war richtig.',
  wrong: (answer) => `Nicht ganz. Die Antwort: ${answer}.`,
  skip: 'Zum Ergebnis springen',
  left: 'Der Cluster gehört jetzt Ihnen: Probieren Sie aus, was Sie möchten. Die Lektion wartet.',
  past: 'Sie sehen einen früheren Moment. Die Lektion wartet.',
  resume: 'Zurück zur Lektion',
  paper: 'Raft-Paper',
  thesis: 'Ongaros Dissertation',
  next: (title) => `Weiter: ${title}`,
  all: 'Alle Lektionen',
};

/** The texts around the lessons. */
export const panelWords: Record<Language, typeof en> = { en, de };
