/** The bugs of real systems, and the story that the tour of each tells. */
import realBugs from '../../../../crate/scenarios/gallery/real-bugs.json';
import { scenario, scenarios, type Bundled } from '../../state/run/scenario-list';

/** What a card adds for a bug of a real system. */
export interface RealBug {
  /** The address of its report. */
  source: string;
  /** How the run differs from the report. */
  simplified: string;
  /** The same run without the mistake. */
  fixed: Bundled;
}

export function realBugOf({ id }: Bundled): RealBug | null {
  const [bug, fixed] = [realBugs.find((one) => one.id === id), scenario(`${id}-fixed`)];
  return bug && fixed ? { ...bug, fixed } : null;
}

/** A text with the words that lead into it. */
export interface Passage {
  lead: string;
  text: string;
}

/** What a tour says before its first caption and after its last. */
export interface RealStory {
  opening: Passage;
  ending: Passage;
  source: string;
  /** The run that follows the ending; null after the last story. */
  next: { label: string; scenario: Bundled } | null;
}

const aboutOf = (text: string): string => (JSON.parse(text) as { about: string }).about;

/** Null unless `text` is the file of a real bug or of its fixed run: an edited copy may show something else. */
export async function storyOf(title: string, text: string): Promise<RealStory | null> {
  const all = scenarios.flatMap((broken) => {
    const bug = realBugOf(broken);
    return bug ? [{ ...bug, broken }] : [];
  });
  const nth = all.findIndex(({ broken, fixed }) => broken.title === title || fixed.title === title);
  if (nth < 0) return null;
  const { broken, fixed, source, simplified } = all[nth]!;
  const [brokenText, fixedText] = await Promise.all([broken.load(), fixed.load()]);
  if (text === brokenText) {
    return {
      opening: { lead: 'What happened:', text: aboutOf(brokenText) },
      ending: { lead: 'The fix:', text: aboutOf(fixedText) },
      source,
      next: { label: 'The same run, fixed', scenario: fixed },
    };
  }
  if (text !== fixedText) return null;
  const following = all[nth + 1];
  return {
    opening: { lead: 'The same run, fixed:', text: aboutOf(fixedText) },
    ending: { lead: 'Simplified:', text: simplified },
    source,
    next: following ? { label: 'Next story', scenario: following.broken } : null,
  };
}
