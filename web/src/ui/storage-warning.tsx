/** Stays above a form for as long as the browser refuses to store work. */
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { isStorageRefusing } from '../state/browser/saved-work';
import css from './storage-warning.css?inline';

addStyles(css);

export function StorageWarning({ file, save }: { file: string; save(): void }) {
  const box = useRef<HTMLDivElement>(null);
  const isShown = isStorageRefusing.value;
  useEffect(() => {
    box.current?.scrollIntoView({ block: 'center' });
  }, [isShown]);

  if (!isShown) return null;
  return (
    <div ref={box} class="storage-warning" role="alert">
      <p>
        <b>This browser cannot save your work.</b> Its storage is full or blocked. Download your {file} before
        you close this page.
      </p>
      <button onClick={save}>Download {file}</button>
    </div>
  );
}
