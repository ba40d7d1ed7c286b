/** What a student answered, read from the submission for display. The file may hold anything. */
import { actionText } from '../engine/words/describe-action';
import type { Action } from '../engine/protocol/protocol';
import type { Program } from '../files/program';
import { isCode } from '../share/submission-files';
import { readCodeSubmission } from '../share/shared-program';

export interface Answer {
  /** Questions, settings or actions, each with a label. */
  lines: [label: string, value: string][];
  /** Only in a submission of code. */
  program?: Program;
}

type Fields = Record<string, unknown>;

const fieldsOf = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? { ...value } : {};

const listOf = (value: unknown): Fields[] => (Array.isArray(value) ? value.map(fieldsOf) : []);

const shown = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value ?? null));

function parsed(text: string): Fields {
  try {
    return fieldsOf(JSON.parse(text));
  } catch {
    return {};
  }
}

/** Nobody has checked a submission's actions yet, so one may be unknown or lack its fields. */
function describeAction(action: Fields): string {
  try {
    const text: unknown = actionText(action as Fields & Action);
    if (typeof text === 'string') return text;
  } catch {
    // Its name is all that can be shown.
  }
  return shown(action['do']);
}

/** No exercise allows more actions. */
const MAX_LINES = 500;

/** `exercise` is the text of the exercise, which has the wording of its questions. A result's items show answers better. */
export function answerIn(submission: string, exercise = '', listsAnswers = true): Answer {
  if (isCode(submission)) {
    const code = readCodeSubmission(submission);
    return { lines: [], ...('files' in code && { program: { main: code.main, files: code.files } }) };
  }
  const { answers, settings, rule, actions } = parsed(submission);
  const questions = ['questions', 'asks'].flatMap((key) => listOf(parsed(exercise)[key]));
  const asked = (id: unknown): unknown => questions.find((one) => one['id'] === id)?.['says'] ?? id;
  try {
    const lines = [
      ...listOf(listsAnswers ? answers : []).map(({ question, answer }) => [asked(question), answer]),
      ...Object.entries(fieldsOf(settings)),
      ...(rule === undefined ? [] : [['The missing rule', rule]]),
      ...listOf(actions).map(({ at_ms, ...action }) => [`${shown(at_ms)} ms`, describeAction(action)]),
    ];
    return {
      lines: lines.slice(0, MAX_LINES).map(([label, value]) => [shown(label), shown(value)]),
    };
  } catch {
    // Values nested too deeply to print.
    return { lines: [] };
  }
}
