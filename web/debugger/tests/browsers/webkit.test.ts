import { webkit } from '../../../tests/browsers/webkit';
import { everyday } from './everyday';

everyday(() => webkit());
