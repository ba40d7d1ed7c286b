/** Asks which version of an assignment grades, if a dropped file does not descend from the one in use. */
import { answer, versionQuestions } from './versions';

export function VersionQuestions() {
  return (
    <>
      {versionQuestions.value.map((question, nth) => {
        const { file, title } = question.file;
        return (
          <div key={nth} class="version-question" role="group" aria-label={`Versions of ${title}`}>
            <p role="alert">
              <b>Which version of “{title}” should grade?</b> {file} grades differently from the version in
              use, and {question.isOlder ? 'is older' : 'may be older or newer'}. If you use it, it replaces
              that version.
            </p>
            <button onClick={() => void answer(question, false)}>Keep the version in use</button>
            <button onClick={() => void answer(question, true)}>Use the file</button>
          </div>
        );
      })}
    </>
  );
}
