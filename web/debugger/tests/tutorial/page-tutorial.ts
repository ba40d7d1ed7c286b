/** The program of `docs/debug.md`: the complete Python starter, without the line that compares the logs. */
import { starter } from '../../runtimes/starters';

export const CHECK = 'and (msg["lastLogTerm"], msg["lastLogIndex"]) >= mine  # §5.4.1';
export const CORRECT = starter('python', 'complete').files['replica.py']!;
export const WRONG = CORRECT.replace(`            ${CHECK}\n`, '');
