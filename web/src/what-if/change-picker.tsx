/** Turns a teacher's own change into a task. Only a change for which the search finds a run can be graded. */
import { useState } from 'preact/hooks';
import type { WhatIfTask } from '../engine/pkg/raft_playground';
import { refusalText } from '../puzzles/logs/solver';
import { readWhatIfLink, type WhatIfPlace } from '../share/what-if-link';
import { describeTask } from './model';
import { longer, SearchStatus, useSearch } from './search';
import './styles';

export function ChangePicker({ onPick }: { onPick(task: WhatIfTask): void }) {
  const search = useSearch();
  const [text, setText] = useState('');
  const [effort, setEffort] = useState(1);
  const [problem, setProblem] = useState('');

  function edit(typed: string): void {
    setText(typed);
    setEffort(1);
  }

  /** Returns why the task was not added, or an empty text. So does `add`. */
  async function pick(task: WhatIfTask): Promise<string> {
    const described = await describeTask(task);
    if ('refused' in described) return described.refused.message;
    edit('');
    onPick(task);
    return '';
  }

  async function add(): Promise<string> {
    setProblem('');
    const fragment = /^\S*(#what-if\S*)$/.exec(text.trim())?.[1];
    if (fragment === '#what-if') return 'This link opens the whole list. Paste the link to one question.';

    const typed: WhatIfPlace = { view: 'answer', change: text };
    const source = fragment ? await readWhatIfLink(fragment) : typed;
    if ('message' in source) return refusalText(source);
    if (source.view === 'entry') return pick({ question: source.id });
    if (source.change.trim() === '') {
      return 'Paste the link to a change, or type its lines.';
    }
    const answer = await search.start(source.change, effort);
    if (!answer) return '';
    if (answer.game) return pick({ evidence: answer.game });
    setEffort(longer(effort));
    return `${answer.headline}. That proves nothing, so this change cannot be graded.`;
  }

  return (
    <div class="whatif-task">
      <label class="field">
        <span class="label">Your own change: its link from What if?, or its lines</span>
        <textarea
          class="mono"
          rows={2}
          spellcheck={false}
          placeholder="tally.wins = 2 * votes >= n"
          value={text}
          onInput={(event) => edit(event.currentTarget.value)}
        />
      </label>
      <div class="whatif-actions">
        <button type="button" onClick={() => void add().then(setProblem)}>
          {effort === 1 ? 'Find a run and add' : 'Search longer'}
        </button>
        <a href="#what-if.rules" target="_blank">
          Open the rules
        </a>
      </div>
      {problem ? <p role="alert">{problem}</p> : <SearchStatus search={search} />}
    </div>
  );
}
