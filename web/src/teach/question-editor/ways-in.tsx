/** In Teach: the ways to begin a task, and the drafts to continue. */
import { openPuzzles } from '../../puzzles/draw/open';
import { AskFirst } from '../../ui/fields';
import { Intro } from '../../site/cards';
import { draft as formDraft, editInForm, EXAMPLE } from '../write/draft';
import { nameOf } from '../../share/assignment';
import { allDrafts, deleteDraft } from '../own-task/drafts';
import { askAboutRun, openEditor } from './open';
import { newTask, titleOf } from '../own-task/task';

export function WaysIn() {
  const drafts = allDrafts();
  const hasFormDraft = formDraft.value !== EXAMPLE;

  return (
    <>
      <Intro title="Ask your own questions">
        A task can have choices, numbers, written answers, and a goal that students reach on the stage.
      </Intro>
      <div class="question-editor-kinds question-editor-ways">
        <button onClick={() => void askAboutRun()}>
          <span>Ask about a run</span>{' '}
          <small>Play a new cluster, and pause it. Students start in exactly that run, at that moment.</small>
        </button>
        <button onClick={openPuzzles}>
          <span>Start from drawn logs</span>{' '}
          <small>Draw logs, or take the paper’s Figure 7. Ask about them, or have students reach them.</small>
        </button>
        <button onClick={() => void openEditor({ ...newTask(), noRun: true })}>
          <span>No run</span>{' '}
          <small>Students see only your text and your questions, as on a problem sheet.</small>
        </button>
      </div>
      {(drafts.length > 0 || hasFormDraft) && (
        <section class="question-editor-drafts" aria-label="Your drafts">
          <h3>Your drafts</h3>
          {drafts.map((draft) => (
            <p key={draft.id}>
              <button class="go" onClick={() => void openEditor(draft)}>
                {titleOf(draft)}
              </button>
              <AskFirst look="quiet" question="Delete this draft?" press={() => deleteDraft(draft.id)}>
                Delete
              </AskFirst>
            </p>
          ))}
          {hasFormDraft && (
            <p>
              <button class="go" onClick={() => editInForm(formDraft.peek())}>
                {nameOf(formDraft.value)?.title ?? 'Untitled exercise'}
              </button>
            </p>
          )}
        </section>
      )}
    </>
  );
}
