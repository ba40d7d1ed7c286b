/** The words of a level in the Chinese essay. Only that page loads them. */
import scene from '../../../translations/zh/scene.json';
import words from '../../../translations/zh/what-if.json';
import { ENGLISH, type Words } from './words';

export const CHINESE_WORDS: Words = { ...words, scene: { ...ENGLISH.scene, ...scene } };
