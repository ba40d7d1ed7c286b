export { canonicalJson, isSameJson } from '../../share/same-json';
