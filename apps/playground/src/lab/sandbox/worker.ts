// Runs inside the sandbox, for one check.
import { check } from '../checker/check.js';
import { type Decision, decisions } from '../checker/decisions.js';
import { reasonOf } from '../checker/reasons.js';
import { replay } from '../checker/replay.js';
import { compile, lineIn } from './compile.js';
import { muteConsole, outputOf } from './console.js';
import {
  type Job,
  maxTextLength,
  maxWarnings,
  type Outcome,
  type ShownCall,
  writeReport,
} from './outcome.js';
import { watchFields } from './unknown-fields.js';

const reportEveryMs = 100;
/** Characters of console output. */
const maxOutput = { call: 1_000, run: 50_000 };

const warnings = new Set<string>();

const cut = (message: string) => message.slice(0, maxTextLength);

onmessage = async ({ data, ports: [port] }: MessageEvent<Job>) => {
  const report = (value: number | Outcome) => port?.postMessage(writeReport(value));
  let reportedAt = 0;
  muteConsole(console);
  report(0);
  const outcome = await checkCodes(data, (runs) => {
    if (Date.now() - reportedAt < reportEveryMs) return;
    reportedAt = Date.now();
    report(runs);
  });
  report({ ...outcome, warnings: [...warnings].slice(0, maxWarnings).map(cut) });
};

async function checkCodes(
  { codes, ...options }: Job,
  onProgress: (runs: number) => void,
): Promise<Outcome> {
  const answers: Partial<Record<Decision, (...args: unknown[]) => unknown>> = {};
  for (const decision of decisions) {
    const code = codes[decision];
    if (code === undefined) continue;
    try {
      const decide = await compile(decision, code);
      answers[decision] = watchFields(decision, decide, (text) => warnings.add(text));
    } catch (error) {
      const { message, line } = loadingProblem(code, error);
      return { verdict: 'error', runs: 0, problem: { decision, line, message: cut(message) } };
    }
  }
  const found = check(answers, { ...options, onProgress });
  const calls = 'run' in found ? (replay(found.run)?.calls ?? []) : [];
  const limit = Math.min(maxOutput.call, maxOutput.run / calls.length);
  // Only the calls that the page shows are repeated for their output.
  const print = ({ decision, args }: ShownCall) =>
    outputOf(() => answers[decision]?.(...structuredClone(args)), limit);
  const outputs = calls.map(print);
  const outcome = { ...found, verdict: found.type, outputs };
  if (found.type === 'differs') {
    const { example } = found;
    return { ...outcome, call: { ...example, reason: reasonOf(example), output: print(example) } };
  }
  if (found.type !== 'error') return outcome;
  const { error, run } = found;
  return {
    verdict: 'error',
    runs: found.runs,
    run: run?.moves.length ? run : undefined,
    outputs,
    call: { node: error.node, decision: error.decision, args: error.args, output: print(error) },
    problem: { decision: error.decision, message: cut(error.message), line: lineIn(error.stack) },
  };
}

function loadingProblem(code: string, error: unknown): NonNullable<Outcome['problem']> {
  if (!(error instanceof Error)) return { message: 'The code threw a value while it was loaded.' };
  const line = lineIn(error.stack);
  if (line !== undefined || !(error instanceof SyntaxError)) {
    return { line, message: String(error) };
  }
  const lines = code.split('\n');
  const at = lineOfSyntaxError(error);
  // The browser's message would name a token that `compile` has appended.
  if (at > lines.length) {
    return { message: 'The code ends too early. A closing }, ), ] or ` may be missing.' };
  }
  const advice =
    oddCharacter(lines[at - 1] ?? '') ||
    ' The lab takes plain JavaScript, without type annotations.';
  return { line: at || undefined, message: `${String(error)}.${advice}` };
}

/** No stack has this line, but the event that reports the error does. 0 if it is unknown. */
function lineOfSyntaxError(error: SyntaxError): number {
  let line = 0;
  addEventListener('error', (event) => {
    event.preventDefault();
    line = event.lineno;
  });
  reportError(error);
  return line;
}

/** Names what a word processor or a PDF has put into a pasted line. */
function oddCharacter(line: string): string {
  const [odd] = /[^\s!-~\p{L}]/u.exec(line.replace(/\/\/.*/, '')) ?? [];
  if (odd === undefined) return '';
  if ('‘’“”„'.includes(odd)) return ` This line has curly quotes (${odd}). Type straight ones.`;
  const number = (odd.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  return ` This line has the character ${odd} (U+${number}), which is not part of JavaScript.`;
}
