/** The first coding step asks for a language. */
import { findActivity } from '../../site/catalog';
import { LANGUAGES } from '../../state/learner/coding-language';
import { Dialog } from '../../ui/dialog';
import { ManualLink } from '../../ui/manual-link';
import { stepToOpen } from '../state/addresses';
import { openCodeStep } from './code-steps';

export function LanguageDialog() {
  const id = stepToOpen.value;
  return (
    <Dialog title={findActivity(`code ${id}`)!.title} help="steps">
      <p>Which language do you want to use?</p>
      <div class="dialog-end">
        {LANGUAGES.map(([language, name]) => (
          <button key={name} onClick={() => void openCodeStep(id, language)}>
            {name}
          </button>
        ))}
      </div>
      <ManualLink topic="rustLab" text="Or write Raft in Rust, on your own machine" />
    </Dialog>
  );
}
