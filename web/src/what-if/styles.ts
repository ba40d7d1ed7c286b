/** The styles that the place and an assignment's task share. The essay's build has `figure.css` in its own sheet. */
import { addStyles } from '../add-styles';
import buttons from '../ui/playback-buttons.css?inline';
import common from './common.css?inline';
import figure from './figure/figure.css?inline';

addStyles(buttons);
addStyles(figure + common);
