/** The styles that practice and an assignment's task share. */
import { addStyles } from '../add-styles';
import '../what-if/styles';
import css from './replica.css?inline';

addStyles(css);
