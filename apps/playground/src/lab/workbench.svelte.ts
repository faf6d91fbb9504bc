import type { EditorView } from '@codemirror/view';
import { maxCodeLength, packWork, type Work } from '../links/lab-link.js';
import type { Decision } from './checker/decisions.js';
import type { Run } from './checker/run.js';
import { createEditor, replaceCode } from './editor/editor.js';
import { countTurns, hasOuterVariable } from './editor/syntax.js';
import { rulesOf } from './exercises/catalogue.js';
import type { Exercise, Rule } from './exercises/exercise.js';
import { scenariosOf } from './exercises/scenarios.js';
import type { Codes, Job, Outcome } from './sandbox/outcome.js';
import { checkInSandbox } from './sandbox/sandbox.js';
import { loadCode, loadRuns, saveCode, saveRun, saveVerdict } from './storage.js';

/** One open exercise, with the visitor's own code or that of a link. It outlives the components, which each run mounts anew. */
export class Workbench {
  readonly editors: readonly { readonly rule: Rule; readonly view: EditorView }[];
  /** Only ever from a check on this page. */
  outcome = $state.raw<Outcome | null>(null);
  /** The number of runs so far; null unless a check is running. */
  progress = $state<number | null>(null);
  /** The run on the board. */
  run = $state.raw<Run>();
  /** The third step is our answer. */
  shownHints = $state(0);
  isSaved = $state(true);
  copy = $state<string | null>(null);
  /** Which editors are shown, where there are several. */
  unfolded = $state<Partial<Record<Decision, boolean>>>({});
  /** Where the focus belongs after a check. */
  focus = $state.raw<EditorView | 'verdict' | null>(null);
  #codes = $state.raw<Codes>({});
  /** The code that `outcome`, or else the link's verdict, is about. */
  #judged = $state.raw<Codes>({});
  #checking = new AbortController();
  #seed = 1;

  /**
   * @param link its code runs only in `check`, and never replaces the visitor's own
   * @param copy the id under which the link's edited code is stored; null until the first edit
   */
  constructor(
    readonly exercise: Exercise,
    readonly link: Work | null,
    copy: string | null,
    private readonly showRun: (run: Run) => void,
    private readonly edited: (copy: string | null) => void,
  ) {
    this.copy = copy;
    this.editors = rulesOf(exercise).map((rule) => {
      const view = createEditor(rule, link?.codes[rule.id] ?? loadCode(rule, null), {
        change: (code) => this.#change(rule, code),
        check: () => void this.check(),
      });
      this.#codes = { ...this.#codes, [rule.id]: view.state.doc.toString() };
      this.unfolded[rule.id] = link !== null;
      return { rule, view };
    });
    this.#judged = this.#codes;
    this.run = link?.run;
  }

  get isEdited(): boolean {
    return this.editors.some(({ rule }) => this.#codes[rule.id] !== this.#judged[rule.id]);
  }

  get hasJudgedOuterVariable(): boolean {
    return Object.values(this.#judged).some(hasOuterVariable);
  }

  get isAtStart(): boolean {
    return this.editors.every(({ rule }) => this.#codes[rule.id] === rule.start);
  }

  get isTooLong(): boolean {
    return Object.values(this.#codes).some((code) => code.length > maxCodeLength);
  }

  /** Checks with ten times as many runs, and with a new seed each time. */
  searchLonger(): Promise<void> {
    return this.check({ seed: ++this.#seed, runs: 40_000 });
  }

  async check(search: Pick<Job, 'seed' | 'runs'> = {}): Promise<void> {
    if (this.progress !== null || this.isTooLong) return;
    const { exercise, link } = this;
    const judged = this.#codes;
    const codes = Object.fromEntries(
      Object.entries(judged).map(([decision, code]) => [decision, countTurns(code)]),
    );
    const sources = new Set([exercise, ...rulesOf(exercise)]);
    const earlierRuns = link ? [link.run ?? []].flat() : [...sources].flatMap(loadRuns);
    this.#checking = new AbortController();
    this.progress = 0;
    const onProgress = (runs: number) => (this.progress = runs);
    const job = { codes, earlierRuns, scenarios: scenariosOf(exercise), ...search };
    const outcome = await checkInSandbox(job, this.#checking.signal, onProgress);
    this.progress = null;
    if (outcome === null) return;

    const { verdict, run, problem } = outcome;
    if (problem?.decision) this.unfolded[problem.decision] = true;
    if (!link && run && !problem) saveRun(exercise, run);
    if (!link && !outcome.hasNotStarted) saveVerdict(exercise, verdict);
    this.focus = this.editors.find(({ view }) => view.hasFocus)?.view ?? 'verdict';
    this.#judged = judged;
    this.outcome = outcome;
    this.run = run;
    if (run) this.showRun(run);
  }

  cancel(): void {
    this.#checking.abort();
  }

  /** The code for a link, with its verdict and run unless it was edited since. */
  pack(): Promise<string> {
    const verdict = this.outcome?.hasNotStarted ? undefined : (this.outcome ?? this.link)?.verdict;
    // Without the code, a run that ends in an error shows nothing.
    const run = verdict === 'error' ? undefined : this.run;
    return packWork({ codes: this.#codes, ...(!this.isEdited && { verdict, run }) });
  }

  /** Shows what another tab has saved. Otherwise the next keystroke here would overwrite it. */
  followStorage(): void {
    for (const { rule, view } of this.link && this.copy === null ? [] : this.editors) {
      const code = loadCode(rule, this.copy);
      if (code === this.#codes[rule.id]) continue;
      this.#codes = { ...this.#codes, [rule.id]: code };
      replaceCode(view, code);
    }
  }

  close(): void {
    this.cancel();
    for (const { view } of this.editors) view.destroy();
  }

  #change(rule: Rule, code: string): void {
    // Saving another tab's code again could overwrite its next keystroke.
    if (code === this.#codes[rule.id]) return;
    this.#codes = { ...this.#codes, [rule.id]: code };
    const isNewCopy = this.link !== null && this.copy === null;
    if (isNewCopy) this.copy = Math.random().toString(36).slice(2, 10);
    this.isSaved = (isNewCopy ? rulesOf(this.exercise) : [rule])
      .map((one) => saveCode(one, this.copy, this.#codes[one.id] ?? one.start))
      .every(Boolean);
    this.edited(this.copy);
  }
}
