/** The buttons of a chart below the stage: zoom, fit, save and close. */
import type { ComponentChildren } from 'preact';
import { notify } from '../../state/browser/notices';
import { settings } from '../../state/run/run';
import { addStyles } from '../../add-styles';
import css from './chart-controls.css?inline';
import { download, renderPng, fileName, type Document } from '../../ui/download';
import { closeBottomPanel } from '../layout/open-panels';
import { Icon } from '../../ui/icons';
import { ManualLink } from '../../ui/manual-link';
import { title } from '../../state/run/open-text';

addStyles(css);

interface ChartControlsProps {
  of: 'history' | 'diagram';
  /** The shortcut that toggles the chart. */
  opens: string;
  zoom(factor: number): void;
  /** Moves the view by this share of its width. */
  pan(share: number): void;
  fit(): void;
  /** Renders the chart for export, under this heading. */
  picture(heading: string): Document | null;
  children?: ComponentChildren;
}

export function ChartControls({ of, opens, zoom, pan, fit, picture, children }: ChartControlsProps) {
  const save = async (form: 'svg' | 'png'): Promise<void> => {
    const heading = `${title.peek()}, seed ${settings.peek()?.seed ?? 0}`;
    const drawn = picture(heading);
    if (!drawn) return;
    const name = `${fileName(heading, of)}-${of}.${form}`;
    if (form === 'svg') {
      download(name, 'image/svg+xml', drawn.text);
      return;
    }
    try {
      download(name, 'image/png', await renderPng(drawn));
    } catch {
      notify('This browser cannot draw the picture as a PNG. Save it as SVG instead.', 'bad');
    }
  };
  const step = 1.5;
  return (
    <div class="chart-controls">
      {children}
      <button class="quiet square" aria-label="Show earlier" title="Show earlier" onClick={() => pan(-0.5)}>
        ‹
      </button>
      <button class="quiet square" aria-label="Show later" title="Show later" onClick={() => pan(0.5)}>
        ›
      </button>
      <button
        class="quiet square"
        aria-label="Zoom out"
        title="Zoom out (−, wheel)"
        onClick={() => zoom(step)}
      >
        −
      </button>
      <button
        class="quiet square"
        aria-label="Zoom in"
        title="Zoom in (+, wheel)"
        onClick={() => zoom(1 / step)}
      >
        +
      </button>
      <button class="quiet" title="Show the whole run (0)" onClick={fit}>
        Fit
      </button>
      <button class="quiet" title="Save the picture as an SVG file" onClick={() => void save('svg')}>
        <Icon name="save" />
        SVG
      </button>
      <button class="quiet" title="Save the picture as a PNG file" onClick={() => void save('png')}>
        PNG
      </button>
      <ManualLink topic={of} />
      <button
        class="quiet square"
        aria-label={`Close the ${of}`}
        title={`Back to the logs (${opens})`}
        onClick={() => closeBottomPanel(of)}
      >
        <Icon name="close" />
      </button>
    </div>
  );
}
