import { firefox } from '../../../tests/browsers/firefox';
import { everyday } from './everyday';

everyday(() => firefox());
