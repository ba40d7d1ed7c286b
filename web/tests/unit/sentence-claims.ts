/** Reads a sentence as a person would, and compares it with the frame beside it. */
import { fieldOf, isDeposed, isLeader } from '../../src/engine/protocol/packed';
import { FLIGHT, KIND, NOTE, REPLICA, ROLE, type Frame } from '../../src/engine/protocol/protocol';
import { offsetsIn } from '../../src/stage/messages/frame-flights';
import type { Picture } from './guided-page';

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five'];

const row = (name = ''): number => Number(name.slice(1)) - 1;

/** Each kind of sentence, and whether its parts are true of the frame. */
function claimsOf(frame: Frame): [RegExp, (...parts: string[]) => unknown][] {
  const read = (name: string | undefined, field: number): number => fieldOf(frame, row(name), field);
  const leads = (name?: string): boolean => isLeader(frame, row(name));
  const names = Array.from(frame.cuts, (_, nth) => `S${nth + 1}`);
  const flies = (kind: number, end: number, name?: string): boolean =>
    offsetsIn(frame.flights).some(
      (at) => frame.flights[at + FLIGHT.KIND] === kind && frame.flights[at + end] === row(name),
    );
  const repairOf = (name?: string) =>
    frame.mechanisms?.repairs?.find(({ follower }) => follower === row(name));
  const count = (word = ''): number => NUMBERS.indexOf(word.toLowerCase());
  const runsFor = (name: string, term?: string): boolean =>
    read(name, REPLICA.ROLE) === ROLE.CANDIDATE && read(name, REPLICA.TERM) === Number(term);
  const request = frame.answers.at(-1);

  // Worked out from the picture, apart from the core's facts that the sentences rest on.
  const isFrozen = (name: string): boolean => read(name, REPLICA.NOTE) === NOTE.PAUSED;
  const running = names.filter((name) => read(name, REPLICA.UP) && !isFrozen(name));
  const isCut = (from: string, to: string): boolean => ((frame.cuts[row(from)]! >> row(to)) & 1) === 1;
  const votersOf = (name: string): string[] =>
    names.filter((one) => (frame.mechanisms!.voters![2 * row(name)]! >> row(one)) & 1);
  const reached = (name: string): number =>
    votersOf(name).filter(
      (one) => one === name || (running.includes(one) && !isCut(name, one) && !isCut(one, name)),
    ).length;
  const isJoint = (name: string): boolean => frame.mechanisms!.voters![2 * row(name) + 1] !== 0;
  const mayLackMajority = (name: string): boolean =>
    isJoint(name) || 2 * reached(name) <= votersOf(name).length;
  const isReplaced = (name: string): boolean => leads(name) && isDeposed(frame, row(name));

  return [
    [/^C1 sends .* again, to (S\d)\./, (to) => flies(KIND.CLIENT_REQUEST, FLIGHT.TO, to)],
    [
      /C1’s (.*?)…? (?:waits|has no answer yet)/,
      (command) => frame.answers.some(({ op, outcome }) => op.startsWith(command) && outcome === ''),
    ],
    [/(?:waits|waiting) for its session/, () => frame.answers.some(({ outcome }) => outcome === '')],
    [/(S\d)(?: leads, but|, which) has no majority/, (name) => leads(name) && mayLackMajority(name)],
    [/^(S\d) .* too few of them can answer/, mayLackMajority],
    [/(S\d) (?:(?!But S).)*?(?:reaches|because) only (\w+) of/, (name, has) => reached(name) === count(has)],
    [
      /^No leader can be elected(?!.* behind)/,
      () => running.every((one) => mayLackMajority(one) || !votersOf(one).includes(one)),
    ],
    [/^Every replica is down/, () => names.every((name) => !read(name, REPLICA.UP))],
    [/^(S\d) keeps forcing/, (name) => running.includes(name) && !leads(name)],
    [/(S\d) cannot hear (S\d)/, (name, leader) => isCut(leader, name)],
    [
      /(S\d) steps down when it learns of (?:S\d’s )?term (\d+)/,
      (name, term) => leads(name) && read(name, REPLICA.TERM) < Number(term),
    ],
    [
      /^The votes are split, so nobody wins term (\d+)/,
      (term) => names.filter((name) => runsFor(name, term)).length > 1,
    ],
    [/^(S\d) catches up.*the entries that it missed/, (name) => flies(KIND.APPEND, FLIGHT.TO, name)],
    [/^C1 sends .* to (S\d)\./, (to) => flies(KIND.CLIENT_REQUEST, FLIGHT.TO, to)],
    [/to (S\d)\. Clients talk to the leader/, leads],
    [/^The run begins/, () => names.every((name) => read(name, REPLICA.TERM) <= 1)],
    [/^(S\d) is not the leader/, (name) => !leads(name) && flies(KIND.CLIENT_ANSWER, FLIGHT.FROM, name)],
    [/^(S\d) sends C1 its answer/, (name) => flies(KIND.CLIENT_ANSWER, FLIGHT.FROM, name)],
    [/^C1 has its answer/, () => request?.outcome === 'ok'],
    [/^C1’s .* has failed/, () => frame.answers.some(({ outcome }) => outcome === 'fail')],
    [/learns of (S\d)’s term (\d+)/, (name, term) => read(name, REPLICA.TERM) === Number(term)],
    [
      /^A majority confirmed .*, so (S\d) commits it/,
      (name) => {
        const holders = votersOf(name).filter((one) => read(one, REPLICA.LAST) >= read(name, REPLICA.COMMIT));
        return leads(name) && 2 * holders.length > votersOf(name).length;
      },
    ],
    [
      /^(S\d) handles C1’s (.*?)\.?$/,
      (name, op) => leads(name) && request?.op.startsWith(op.replace('…', '')) && request.outcome === '',
    ],
    [/^Several requests/, () => frame.answers.length > 1],
    [
      /^(S\d) appends (?!the entries)/,
      (name) => leads(name) && read(name, REPLICA.COMMIT) < read(name, REPLICA.LAST),
    ],
    [/^(S\d) copies/, (name) => leads(name) && read(name, REPLICA.COMMIT) < read(name, REPLICA.LAST)],
    [
      /^(S\d) commits the retried/,
      (name) => {
        const holders = votersOf(name).filter((one) => read(one, REPLICA.LAST) >= read(name, REPLICA.COMMIT));
        return leads(name) && 2 * holders.length > votersOf(name).length;
      },
    ],
    [/^(S\d)’s first entry as leader/, leads],
    [
      /^(\w+) of \w+ confirmed .*, so (S\d) commits it/,
      (has, name) => {
        const holders = names.filter((one) => read(one, REPLICA.LAST) >= read(name, REPLICA.COMMIT));
        return leads(name) && holders.length >= count(has);
      },
    ],
    [
      /^\w+ of \w+ voted for (S\d), so it leads term (\d+)/,
      (name, term) => leads(name) && read(name, REPLICA.TERM) === Number(term),
    ],
    [
      /overlapped with (.*), so either/,
      (op) => frame.answers.some((one) => one.op.startsWith(op.replace('…', ''))),
    ],
    [/^Enough old and new voters .*(S\d)(?: commits|, so)/, leads],
    [/^(S\d)’s timer runs out. It asks for votes/, (name) => read(name, REPLICA.ROLE) === ROLE.CANDIDATE],
    [/^(S\d) asks for votes in term (\d+)/, runsFor],
    [/^(S\d) asks whether/, (name) => read(name, REPLICA.ROLE) === ROLE.PRE_CANDIDATE],
    [/^Several candidates .* term (\d+)/, (term) => names.filter((name) => runsFor(name, term)).length > 1],
    [/^Term (\d+) begins/, (term) => names.some((name) => read(name, REPLICA.TERM) === Number(term))],
    [
      /^(S\d) rejects the vote request from (S\d)/,
      (voter, candidate) =>
        frame.mechanisms?.denials?.some(
          (one) => one.voter === row(voter) && one.candidate === row(candidate),
        ),
    ],
    [/^(S\d) steps down/, (name) => !leads(name)],
    [
      /^(S\d) rejects (S\d)’s AppendEntries/,
      (name, leader) => repairOf(name)?.step === 'rejected' && leads(leader),
    ],
    [
      /expects it to have entry (\d+)/,
      (index) => names.some((one) => read(one, REPLICA.LAST) < Number(index)),
    ],
    [
      /^(S\d) goes back to entry (\d+)/,
      (leader, entry) =>
        leads(leader) &&
        frame.mechanisms?.repairs?.some(({ step, index }) => step === 'retry' && index + 1 === Number(entry)),
    ],
    [/^(S\d) replaces its/, (name) => repairOf(name)?.removed],
    [/^(S\d) appends the entries/, (name) => repairOf(name)?.appended],
    [/^(S\d) repairs/, (name) => leads(name) && frame.mechanisms?.repairs?.length],
    [/(S\d) sends it a snapshot/, (name) => flies(KIND.INSTALL_SNAPSHOT, FLIGHT.FROM, name)],
    [/^(S\d) has installed the snapshot/, (name) => read(name, REPLICA.FIRST) > 1],
    [
      /^(S\d) .*has caught up/,
      (name) => names.some((one) => leads(one) && read(one, REPLICA.COMMIT) <= read(name, REPLICA.LAST)),
    ],
    [/^(S\d) leads term (\d+)/, (name, term) => leads(name) && read(name, REPLICA.TERM) === Number(term)],
    [/(S\d) thinks it still leads/, isReplaced],
    [/There is no leader/, () => names.filter(leads).every(isReplaced)],
    [
      /((?:S\d(?:, | and )?)+) (?:is|are) down/,
      (all) => all.match(/S\d/g)!.every((one) => !read(one, REPLICA.UP)),
    ],
    [
      /(\d) replicas are down/,
      (down) => names.filter((one) => !read(one, REPLICA.UP)).length >= Number(down),
    ],
    [/(S\d) (?:leads, but is|is|are) frozen/, isFrozen],
    [/(?:is|are) cut/, () => frame.cuts.some((bits) => bits !== 0)],
    [/link from (S\d) to (S\d) is cut/, isCut],
    [/link between (S\d) and (S\d) is cut/, (one, other) => isCut(one, other) && isCut(other, one)],
    [/(S\d) still reaches everyone/, (name) => reached(name) === votersOf(name).length],
    [
      /(\w+) of (\w+) (?:voters )?(?:is|are) (not )?enough/,
      (has, of, not) => {
        const up = names.filter((name) => read(name, REPLICA.UP)).length;
        return count(has) <= up && 2 * count(has) > count(of) === !not;
      },
    ],
  ];
}

/** A sentence that nobody has taught this function to read does not count as true. */
export function isTrueOfFrame({ frame, step, text }: Pick<Picture, 'frame' | 'step' | 'text'>): boolean {
  if (!step) return true;
  if (step.event) return step.event.text === frame.caption?.text;

  const verdicts = claimsOf(frame).flatMap(([pattern, holds]) => {
    const parts = pattern.exec(text)?.slice(1);
    return parts ? [Boolean(holds(...parts))] : [];
  });
  return verdicts.length > 0 && !verdicts.includes(false);
}
