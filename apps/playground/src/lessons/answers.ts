// The visitor's answers in the latest attempt at each lesson.
import { loadFromTab, saveInTab } from '../page/tab-storage.js';
import type { Lesson, Question } from './lesson.js';

const nameOf = (lesson: Lesson, question: Question) =>
  `answer.${lesson.id}.${lesson.steps.findIndex((step) => Object.is(step, question))}`;

/** undefined without an answer, and if another release has reworded it. */
export function answerTo(lesson: Lesson, question: Question): string | undefined {
  const saved = loadFromTab(nameOf(lesson, question));
  return question.answers.find((answer) => answer === saved);
}

export function saveAnswer(lesson: Lesson, question: Question, answer: string): void {
  saveInTab(nameOf(lesson, question), answer);
}

export function forgetAnswers(lesson: Lesson): void {
  for (const question of questionsOf(lesson)) saveAnswer(lesson, question, '');
}

export function questionsOf({ steps: [, ...steps] }: Lesson): Question[] {
  return steps.filter((step) => 'question' in step);
}
