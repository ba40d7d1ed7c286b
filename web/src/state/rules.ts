export { ruleSentence } from '../engine/rule-sentences';
