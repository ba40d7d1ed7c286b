/** The cards' styles in the essay. Its one style sheet loads with its text, and these can wait. */
import puzzles from '../puzzles/figure/common.css?inline';
import '../what-if/figure/figure.css';
import cases from './replica.css?inline';

const sheet = new CSSStyleSheet();
sheet.replaceSync(puzzles + cases);
document.adoptedStyleSheets.push(sheet);
