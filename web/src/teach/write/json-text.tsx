import { useSignalEffect } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import { codeEditor, type Editor } from './code-editor';
import { draft, errorToShow, markErrorShown, typeDraft, validation } from './draft';

export function JsonText() {
  const host = useRef<HTMLDivElement>(null);
  const editor = useRef<Editor | null>(null);
  useEffect(() => {
    const made = codeEditor(host.current!, draft.peek(), typeDraft);
    editor.current = made;
    show();
    return () => made.end();
  }, []);
  const show = (): void => {
    const wrong = errorToShow.value;
    if (editor.current === null || wrong === null) return;
    editor.current.goTo(wrong);
    markErrorShown();
  };
  useSignalEffect(show);
  useSignalEffect(() => {
    const now = validation.value;
    editor.current?.mark(now && 'wrong' in now ? now.wrong : null);
  });
  // Follow replacements of the whole draft.
  useSignalEffect(() => {
    const text = draft.value;
    if (editor.current && editor.current.text() !== text) editor.current.replace(text);
  });
  return <div class="code" ref={host} />;
}
