/** Actions in plain words, for every list that shows them. */
import type { TimedAction } from '../protocol/exercise-protocol';
import type { Action } from '../protocol/protocol';
import { casText } from './request-words';
import { settingsChangeText } from './settings-change-words';
import { listed, msText, percentText, rangeText } from './words';

type ActionOf<Kind extends Action['do']> = Extract<Action, { do: Kind }>;
type Link = [string, string];

const MAX_LISTED = 6;
const MAX_NAMED_LINKS = 4;
const MAX_TEXT_LENGTH = 120;

/**
 * Says what was asked for. The cluster may have refused it. An action knows only the number of its message, so the
 * caller may describe it, as in "RequestVote from S1 to S2".
 */
export function actionText(action: Action, message?: string | null): string {
  const which = message ? `the ${message}` : 'a message';

  switch (action.do) {
    case 'request':
      return requestText(action);
    case 'call':
      return sendingText(action, shorten(action.command));

    case 'crash':
      return `crash ${action.replica}${action.torn ? ' in the middle of a disk write' : ''}`;
    case 'restart':
      return `restart ${action.replica}`;
    case 'pause':
      return `freeze ${action.replica}`;
    case 'resume':
      return `unfreeze ${action.replica}`;
    case 'time_out':
      return `force an election timeout at ${action.replica}`;
    case 'align_timers':
      return 'let all election timers run out together';
    case 'spread_timers':
      return 'let the election timers run out one after the other';
    case 'clock':
      return clockText(action);

    case 'compact':
      return `compact ${action.replica}’s log`;
    case 'wipe':
      return `erase ${action.replica}’s disk`;
    case 'corrupt':
      return `damage ${action.index ? `entry ${action.index}` : 'an entry'} on ${action.replica}’s disk`;
    case 'backup':
      return `back up ${action.replica}’s disk`;
    case 'restore':
      return `restore ${action.replica}’s disk from its backup`;
    case 'rejoin':
      return `let ${action.replica} rejoin with an empty disk`;

    case 'isolate':
      return `isolate ${action.replica}`;
    case 'partition':
      return `split the network into ${listed(action.groups.map((group) => `{${group.join(', ')}}`))}`;
    case 'cut':
      return cutText(action.links);
    case 'heal':
      return action.links ? `heal ${linksText(action.links)}` : 'heal all links';

    case 'deliver':
      return `deliver ${which} at once`;
    case 'delay':
      return `${action.by_ms < 0 ? 'speed up' : 'delay'} ${which} by ${msText(Math.abs(action.by_ms))}`;
    case 'drop':
      return `drop ${which}`;
    case 'duplicate':
      return `duplicate ${which}`;

    case 'transfer':
      return askedOf(action, `transfer the leadership to ${action.replica}`);
    case 'add':
      return askedOf(action, `add ${action.replica} as a ${action.as ?? 'voter'}`);
    case 'remove':
      return askedOf(action, `remove ${action.replica}`);
    case 'replace':
      return askedOf(action, `replace ${action.replica} with ${action.by}`);
    case 'configure':
      return askedOf(action, membersText(action));

    case 'tune':
      return settingsChangeText(action);
    case 'election_timeout':
      return action.range_ms
        ? `set the election timeout of ${action.of} to ${rangeText(action.range_ms)}`
        : `give ${action.of} the usual election timeout`;

    case 'layout':
      return 'set up regions and links';
    case 'link':
      return linkSettingsText(action);
    case 'move':
      return `move ${action.member} to ${action.to}`;
    case 'move_leader':
      return `move the leadership to ${action.to}`;
    case 'isolate_region':
      return `cut off the region ${action.region}`;
    case 'crash_region':
      return `crash all replicas in ${action.region}`;
    case 'restore_region':
      return `restore the region ${action.region}`;

    case 'fault':
      return faultText(action);
    case 'flap':
      return `keep cutting and healing the link between ${listed((action.between ?? ['leader', 'follower']).map(roleText))}`;
    case 'rolling_restart':
      return `restart the replicas one after the other${action.repeat ? ', again and again' : ''}`;
    case 'random_faults':
      return `start random faults${action.every_ms ? `, about one every ${msText(action.every_ms)}` : ''}`;
    case 'stop_faults':
      return action.id ? `stop fault ${action.id}` : 'stop all faults';

    case 'give_up':
      return `stop waiting for request ${action.request}`;
    case 'postpone':
      return `retry request ${action.request} ${msText(action.by_ms)} later`;
    case 'program': {
      const verb = { dies: 'crash', pauses: 'pause', is_cut_off: 'cut off' }[action.event];
      return `${verb} ${action.client}’s program${action.for_ms ? ` for ${msText(action.for_ms)}` : ''}`;
    }

    case 'kill_leader':
      return 'crash the leader for good';
    case 'kill_non_leader':
      return 'crash a follower for good';
    case 'part_easy':
      return 'cut off a majority with the leader from the rest';
    case 'part_hard':
      return 'cut off a random majority from the rest';
    case 'part_end':
      return 'end the partition';
  }
}

/** An action of an exercise or a solution. The core has accepted it. */
export const describeAction = (action: TimedAction): string => actionText(action as TimedAction & Action);

export function describeSolution(actions: readonly TimedAction[]): string {
  const steps = actions.slice(0, MAX_LISTED).map(describeAction);
  const more = actions.length - MAX_LISTED;
  if (more > 0) steps.push(more === 1 ? '1 more action' : `${more} more actions`);

  return steps.join(', then ');
}

const shorten = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;

function requestText({ client, to, op, key, value, expect }: ActionOf<'request'>): string {
  let request = shorten(op === 'put' ? `put ${key}=${value || '""'}` : `${op} ${key}`);
  if (op === 'compare_and_set') request = casText({ key, value, expected: expect }, shorten);

  return sendingText({ client, to }, request);
}

const sendingText = ({ client, to }: { client: string; to?: string }, request: string): string =>
  `${client} sends “${request}”${to && to !== 'leader' ? ` to ${to}` : ''}`;

const askedOf = ({ ask }: { ask?: string }, order: string): string =>
  ask ? `ask ${ask} to ${order}` : order;

function membersText({ voters, learners = [] }: ActionOf<'configure'>): string {
  const text = `change the voters to ${listed(voters)}`;
  if (learners.length === 0) return text;
  return `${text}, with ${listed(learners)} as ${learners.length > 1 ? 'learners' : 'a learner'}`;
}

function clockText({ replica, rate, jump_ms: jump }: ActionOf<'clock'>): string {
  const changes = [];
  if (rate !== undefined) changes.push(`run at ${percentText(rate)} of its normal speed`);
  if (jump) changes.push(`jump ${msText(Math.abs(jump))} ${jump < 0 ? 'back' : 'ahead'}`);

  return changes.length > 0 ? `let ${replica}’s clock ${listed(changes)}` : `set ${replica}’s clock`;
}

function linkSettingsText({ between, latency_ms: latency, loss }: ActionOf<'link'>): string {
  const values = [];
  if (latency) values.push(`a latency of ${rangeText(latency)}`);
  if (loss !== undefined) values.push(`${percentText(loss)} loss`);

  return `give the link between ${listed(between)} ${listed(values) || 'the usual latency and loss'}`;
}

const ROLES = new Map([
  ['leader', 'the leader'],
  ['follower', 'a follower'],
  ['any', 'a random replica'],
]);

const roleText = (target: string): string => ROLES.get(target) ?? target;

function faultText({
  kind,
  target,
  sync_ms: sync,
  for_ms: length,
  every_ms: every,
}: ActionOf<'fault'>): string {
  const who = roleText(target);
  let text = {
    crash: `crash ${who}`,
    isolate: `isolate ${who}`,
    pause: `freeze ${who}`,
    cut: `cut the link between the leader and ${target === 'leader' ? 'a follower' : who}`,
    slow_disk: `give ${who} a slow disk${sync ? ` (${msText(sync)} per write)` : ''}`,
  }[kind];

  if (length) text += ` for ${msText(length)}`;
  if (every) text += `, every ${msText(every)}`;
  return text;
}

const byNumber = new Intl.Collator('en', { numeric: true });

const namesOf = (replicas: string[]): string[] => [...new Set(replicas)].sort(byNumber.compare);

const hasLink = (links: Link[], from: string, to: string): boolean =>
  links.some((link) => link[0] === from && link[1] === to);

/** The two sides, smaller first, if these are exactly the links between them in both directions. */
function sidesOf(links: Link[]): [string[], string[]] | undefined {
  const far = namesOf(links.filter(([from]) => from === links[0]![0]).map(([, to]) => to));
  const near = namesOf(links.flat()).filter((name) => !far.includes(name));

  const isWhole = near.every((a) => far.every((b) => hasLink(links, a, b) && hasLink(links, b, a)));
  if (!isWhole || links.length === 0 || links.length !== 2 * near.length * far.length) return undefined;
  return near.length <= far.length ? [near, far] : [far, near];
}

function cutText(links: Link[]): string {
  const sides = sidesOf(links);
  if (!sides || links.length === 2) return `cut ${linksText(links)}`;

  const [few, many] = sides;
  return `${listed(few)} ${few.length > 1 ? 'are' : 'is'} cut off from ${listed(many)}`;
}

function linksText(links: Link[]): string {
  if (links.length === 0) return 'no link';

  const sides = sidesOf(links);
  if (sides && links.length === 2) return `the link between ${listed(sides.flat())}`;
  if (sides) return `the links that join ${listed(sides[0])} to ${listed(sides[1])}`;

  const senders = namesOf(links.map(([from]) => from));
  const receivers = namesOf(links.map(([, to]) => to));
  if (links.length === senders.length * receivers.length)
    return `the ${links.length > 1 ? 'links' : 'link'} from ${listed(senders)} to ${listed(receivers)}`;

  if (links.length > MAX_NAMED_LINKS) return `${links.length} links among ${listed(namesOf(links.flat()))}`;
  return `the links ${listed(links.map(([from, to]) => `from ${from} to ${to}`))}`;
}
