/** Lets a teacher print variants of an exam, with their answer keys. */
import { signal, useSignal } from '@preact/signals';
import { render } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { writeStorage, readStorage } from '../../state/browser/storage';
import { notify, notifyError } from '../../state/browser/notices';
import { AskFirst, NumberField, Segments } from '../../ui/fields';
import { plural } from '../../ui/format';
import { Icon } from '../../ui/icons';
import { Select } from '../../ui/select';
import { DrawingForm } from './drawing-form';
import {
  EXAM_LIMITS,
  generatorOf,
  makeExam,
  newestSeed,
  readPlan,
  type ExamPlan,
  type ExamQuestion,
  type Variant,
} from './exam-plan';
import { ExamSheet, KeySheet, KeyTable, type SheetHead } from './exam-sheets';
import css from './exam.css?inline';
import { DIFFICULTIES, QUESTION_TITLES, QUESTIONS } from '../../share/puzzle-questions';
import { useId } from '../../ui/use-id';
import { generate, loadLimits, pose, randomSeed } from '../logs/solver';

addStyles(css);

const title = signal('Raft log puzzles');

/** The plan is stored, so that keys printed on another day still fit the exams. */
const STORAGE_KEY = 'raft-playground.exam';

const plan = signal<ExamPlan>(
  readPlan(readStorage(STORAGE_KEY) ?? '') ?? {
    seed: newestSeed(randomSeed()),
    variants: 4,
    questions: QUESTIONS.map(([question]) => ({ question, difficulty: 'medium', points: 5 })),
    lines: 3,
  },
);

const change = (part: Partial<ExamPlan>): void => void (plan.value = { ...plan.value, ...part });

type Pages = 'exams' | 'keys';

/** The element that holds the pages. While it exists, the browser prints it in place of the page. */
let printed: HTMLElement | undefined;

function removePages(): void {
  if (printed) render(null, printed);
  printed?.remove();
  printed = undefined;
}

/** The pages stay until the form closes: on phones, `print` returns before the browser has read them. */
function printPages(pages: Pages, head: SheetHead, variants: Variant[]): void {
  removePages();
  writeStorage(STORAGE_KEY, JSON.stringify(head.plan));
  printed = document.body.appendChild(document.createElement('div'));
  printed.className = 'exam-print';
  const Sheet = pages === 'exams' ? ExamSheet : KeySheet;
  render(
    <>
      {pages === 'keys' && <KeyTable {...head} variants={variants} />}
      {variants.map((variant, at) => (
        <Sheet key={at} {...head} number={at + 1} variant={variant} />
      ))}
    </>,
    printed,
  );
  window.print();
}

export function ExamPrinter() {
  const now = plan.value;
  const titleId = useId();
  const assumptions = useSignal('');
  const preview = useSignal<{ plan: ExamPlan; variant: Variant } | null>(null);
  const previewed = useSignal<Pages>('exams');
  /** How many variants are generated; null unless a print is being prepared. */
  const done = useSignal<number | null>(null);
  const job = useRef(0);
  const stop = (): void => {
    job.current += 1;
    done.value = null;
  };

  useEffect(() => {
    void loadLimits().then((limits) => 'answer' in limits && (assumptions.value = limits.answer.assumptions));
  }, []);
  useEffect(() => {
    void makeExam({ ...now, variants: 1 }, { generate, pose }, () => plan.peek() === now).then((made) => {
      if (made === null) return;
      if ('refused' in made) notifyError(made.refused);
      else preview.value = { plan: now, variant: made.answer.variants[0]! };
    });
    return () => {
      stop();
      removePages();
    };
  }, [now]);

  const head = { title: title.value, assumptions: assumptions.value };
  const prepare = async (pages: Pages): Promise<void> => {
    const mine = ++job.current;
    done.value = 0;
    const made = await makeExam(now, { generate, pose }, (count) => {
      if (job.current === mine) done.value = count;
      return job.current === mine;
    });
    if (made === null) return;
    done.value = null;
    if ('refused' in made) {
      notifyError(made.refused);
      return;
    }
    const { variants, repeats } = made.answer;
    if (repeats > 0)
      notify(`${plural(repeats, 'puzzle')} had to be repeated. Harder questions have more variety.`);
    printPages(pages, { ...head, plan: now }, variants);
  };
  const Preview = previewed.value === 'exams' ? ExamSheet : KeySheet;
  return (
    <div class="exam">
      <div class="exam-columns">
        <div class="exam-form">
          <p>
            Every variant asks the same questions, at the same difficulty, about different logs. Your own
            drawings are the same in every variant.
          </p>
          <div class="field">
            <label for={titleId}>Title</label>
            <input
              id={titleId}
              type="text"
              maxLength={100}
              value={title.value}
              onInput={(event) => (title.value = event.currentTarget.value)}
            />
          </div>
          <Questions questions={now.questions} />
          <div class="exam-row">
            <NumberField
              label="Variants"
              value={now.variants}
              min={1}
              max={EXAM_LIMITS.variants}
              whole
              set={(variants) => change({ variants })}
            />
            <NumberField
              label="Seed"
              value={now.seed}
              min={0}
              max={EXAM_LIMITS.seed}
              whole
              set={(seed) => change({ seed })}
            />
            <NumberField
              label="Reasoning"
              unit="lines"
              value={now.lines ?? 0}
              min={0}
              max={EXAM_LIMITS.lines}
              whole
              set={(lines) => change({ lines })}
            />
          </div>
          {now.seed !== newestSeed(now.seed) && (
            <p class="quiet-text">
              This seed gives puzzles of version {generatorOf(now.seed)}, which are easier to guess. Keep it
              only to reprint an exam.{' '}
              <button onClick={() => change({ seed: newestSeed(now.seed) })}>Use newer puzzles</button>
            </p>
          )}
          <p class="quiet-text">
            The same seed and questions give the same exam again. Only the answer keys show the seed. Exams
            and keys that belong together have the same code.
          </p>
          <div class="exam-row">
            <button class="primary" onClick={() => void prepare('exams')}>
              Print {plural(now.variants, 'exam')}
            </button>
            <button onClick={() => void prepare('keys')}>Print answer keys</button>
          </div>
          {done.value === null ? (
            <p class="quiet-text">
              Print on one side, so that no two variants share a sheet. For a PDF, choose "Save as PDF" in the
              print dialog.
            </p>
          ) : (
            <div class="exam-row">
              <progress aria-label="Variants generated" value={done.value} max={now.variants} />
              <button onClick={stop}>Stop</button>
            </div>
          )}
        </div>
        <section class="exam-preview" aria-label="Preview">
          <Segments<Pages>
            label="Preview"
            value={previewed.value}
            options={[
              ['exams', 'Exam'],
              ['keys', 'Answer key'],
            ]}
            set={(pages) => (previewed.value = pages)}
          />
          {preview.value && <Preview {...head} {...preview.value} number={1} />}
        </section>
      </div>
    </div>
  );
}

function Questions({ questions }: { questions: ExamQuestion[] }) {
  const adder = useRef<HTMLButtonElement>(null);
  const isDrawing = useSignal(false);
  const set = (at: number, question: ExamQuestion) => change({ questions: questions.with(at, question) });
  const remove = (at: number): void => {
    change({ questions: questions.toSpliced(at, 1) });
    adder.current?.focus();
  };
  const isFull = questions.length >= EXAM_LIMITS.questions;
  const whyFull = isFull ? `An exam has at most ${EXAM_LIMITS.questions} questions` : undefined;
  const add = (question: ExamQuestion): void => {
    if (!isFull)
      change({ questions: [...questions, { ...question, points: questions.at(-1)!.points ?? 0 }] });
  };
  const closeForm = (): void => {
    isDrawing.value = false;
    adder.current?.focus();
  };
  const lastGenerated = questions.findLast((asked) => 'difficulty' in asked);
  return (
    <>
      <fieldset class="exam-questions">
        <legend class="label">Questions</legend>
        {questions.map((asked, at) => (
          <div key={at} role="group" aria-label={`Settings of number ${at + 1}`}>
            {'logs' in asked ? (
              <>
                <span class="exam-drawn">{QUESTION_TITLES[asked.question]}</span>
                <span class="exam-drawn quiet-text">Drawing</span>
              </>
            ) : (
              <>
                <Select
                  bare
                  label={`Question ${at + 1}`}
                  value={asked.question}
                  options={QUESTIONS}
                  set={(chosen) => set(at, { ...asked, question: chosen })}
                />
                <Select
                  bare
                  label={`Difficulty of question ${at + 1}`}
                  value={asked.difficulty}
                  options={DIFFICULTIES}
                  set={(chosen) => set(at, { ...asked, difficulty: chosen })}
                />
              </>
            )}
            <NumberField
              label="Points"
              value={asked.points ?? 0}
              min={0}
              max={EXAM_LIMITS.points}
              set={(points) => set(at, { ...asked, points })}
            />
            <AskFirst
              look="quiet square"
              label={`Remove question ${at + 1}`}
              disabled={questions.length === 1}
              question="Remove it?"
              press={() => remove(at)}
            >
              <Icon name="close" size={14} />
            </AskFirst>
          </div>
        ))}
        <p class="exam-row">
          <button
            ref={adder}
            aria-disabled={isFull}
            title={whyFull}
            onClick={() => add(lastGenerated ?? { question: 'possible', difficulty: 'medium' })}
          >
            Add a question
          </button>
          <button aria-disabled={isFull} title={whyFull} onClick={() => (isDrawing.value = !isFull)}>
            Add your own drawing…
          </button>
        </p>
      </fieldset>
      {isDrawing.value && !isFull && (
        <DrawingForm
          cancel={closeForm}
          add={(drawn) => {
            add(drawn);
            closeForm();
          }}
        />
      )}
    </>
  );
}
