/** The words of a figure. The playground is in English, and the essay can provide a translation. */
import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type chinese from '../../../translations/zh/what-if.json';
import { SCENE_WORDS, type SceneWords } from '../../stage/figure/words';
import english from './words.json';

/** The core writes the English captions. A translation builds its own from each step's facts. */
export type Words = typeof english & { scene: SceneWords; captions?: (typeof chinese)['captions'] };

export const ENGLISH: Words = { ...english, scene: SCENE_WORDS };

export const Translation = createContext(ENGLISH);

export const useWords = (): Words => useContext(Translation);
