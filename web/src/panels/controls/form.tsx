/** What the forms of the Load, Network and Faults menus share. */
import type { ComponentChildren } from 'preact';
import { addStyles } from '../../add-styles';
import css from './form.css?inline';

addStyles(css);

export function MenuForm({ children }: { children: ComponentChildren }) {
  return <div class="menu-form">{children}</div>;
}
