/** The styles that the place and an assignment's task share. The essay's build has `figure.css` in its own sheet. */
import { adopt } from '../adopt';
import buttons from '../ui/playback-buttons.css?inline';
import common from './common.css?inline';
import figure from './figure/figure.css?inline';

adopt(buttons);
adopt(figure + common);
