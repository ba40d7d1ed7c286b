/**
 * A recorded `go test` as a playback file. The header's `test` has the explanation and the code. The group that opens
 * first has ordinary events, and each event of another group is wrapped in one of the type "group". So a page that knows
 * neither still shows the first group.
 */
import { isObject } from '../../src/files/json-object';
import type { TestExplanation } from '../core/pkg/raft_debugger.js';
import type { Header, Playback, PlaybackEvent } from '../../src/engine/playback/events';
import { eventChecker, linesOf, mistakeInHeader } from '../../src/engine/playback/format';
import {
  FLAG,
  listOf,
  mistakeInFields,
  objectOf,
  optional,
  PLACE,
  TEXT,
  WHOLE,
  type Rule,
} from '../../src/engine/playback/rules';

/** `test --open` serves the file at this path and a secret. */
export const TEST_RUNS = 'test-runs/';

export interface RecordedTest extends TestExplanation {
  name: string;
  /** What the test has said. None if it has passed. */
  message?: string;
  /** The index of the group whose events are not wrapped. */
  firstGroup: number;
  /** The text of each source file, by its name in the places. */
  files: Record<string, string>;
}

/** `events` has the JSON lines of each group. */
export function* linesOfRecordedTest(test: RecordedTest, seed: number, events: string[]): Generator<string> {
  const header = { ...headerOf(test, test.firstGroup, seed), test };
  yield* linesOf({ header, events: [] });
  for (const [group, lines] of events.entries()) {
    const start = `{"at":0,"type":"group","group":${group},"event":`;
    yield group === test.firstGroup ? lines : lines.replace(/[^\n]+/g, (line) => `${start}${line}}`);
  }
}

function headerOf(test: RecordedTest, group: number, seed: number | undefined): Header {
  const { name, members, clients } = test.groups[group]!;
  const title = test.groups.length > 1 ? `${test.name} · ${name}` : test.name;
  return { title, members, clients, end: test.end, ...(seed !== undefined && { seed }) };
}

const TEXTS = listOf(TEXT);

export const EXCERPT = objectOf({
  intro: optional(TEXT),
  place: PLACE,
  lines: listOf(objectOf({ number: WHOLE, text: TEXT, count: optional(WHOLE), note: optional(TEXT) })),
  label: optional(TEXT),
  facts: TEXTS,
  sentAt: optional(PLACE),
  span: optional(objectOf({ from: WHOLE, to: WHOLE })),
});

export const REPORT_FIELDS: Record<string, Rule> = {
  title: TEXT,
  headline: TEXT,
  excerpts: listOf(EXCERPT),
  facts: TEXTS,
  goroutines: listOf(objectOf({ state: TEXT, place: PLACE })),
  rule: optional(TEXT),
  // It becomes a link, which must not leave the manual.
  manual: [
    'a page of the manual',
    (value) => typeof value === 'string' && /^[\w-]+\.html(#[\w-]*)?$/.test(value),
  ],
  events: listOf(objectOf({ at: WHOLE, kind: TEXT, text: TEXT })),
  logs: optional(objectOf({ head: TEXTS, rows: listOf(TEXTS), marked: listOf(WHOLE) })),
};

const CALL = objectOf({
  at: WHOLE,
  method: TEXT,
  server: TEXT,
  args: TEXT,
  reply: optional(TEXT),
  returnedAt: optional(WHOLE),
  place: optional(PLACE),
});

function mistakeInTest(test: unknown): string | null {
  const groups = isObject(test) && Array.isArray(test['groups']) ? test['groups'].length : 0;
  const group: Rule = ['the index of a group', (value) => WHOLE[1](value) && Number(value) < groups];
  const finding = objectOf({ name: TEXT, at: WHOLE, text: TEXT, place: optional(PLACE) });
  const line = objectOf({ at: WHOLE, group: optional(group), kind: TEXT, text: TEXT });
  const story = objectOf({ heading: TEXT, lines: listOf(line) });
  return mistakeInFields(test, {
    name: TEXT,
    message: optional(TEXT),
    groups: listOf(objectOf({ name: TEXT, members: TEXTS, clients: TEXTS, findings: listOf(finding) })),
    firstGroup: group,
    files: ['an object of strings', (value) => isObject(value) && Object.values(value).every(TEXT[1])],
    reports: listOf(
      objectOf({
        group: optional(group),
        at: WHOLE,
        isLinked: FLAG,
        link: TEXT,
        report: objectOf(REPORT_FIELDS),
        story: optional(story),
        path: optional(objectOf({ heading: TEXT, lines: listOf(line), notes: TEXTS })),
      }),
    ),
    summary: TEXTS,
    serviceCalls: optional(
      objectOf({ topic: TEXT, calls: listOf(CALL), earlier: WHOLE, withoutEffect: WHOLE }),
    ),
    notChecked: TEXTS,
    end: WHOLE,
  });
}

/** The test with a playback of each group, or what is wrong with the file. */
export function readRecordedTest({
  header,
  events,
}: Playback): { test: RecordedTest; playbacks: Playback[] } | string {
  const wrong = mistakeInTest(header.test);
  if (wrong !== null) return wrong;
  const test = header.test as RecordedTest;
  const playbacks = test.groups.map((_, group): Playback => ({
    header: headerOf(test, group, header.seed),
    events: [],
  }));
  for (const playback of playbacks) {
    const mistake = mistakeInHeader(playback.header);
    if (mistake !== null) return mistake;
  }
  const checkers = playbacks.map((playback) => eventChecker(playback.header));
  for (const outer of events as unknown as Record<string, unknown>[]) {
    const isWrapped = outer['type'] === 'group';
    const group = isWrapped ? outer['group'] : test.firstGroup;
    const event = isWrapped ? outer['event'] : outer;
    if (typeof group !== 'number' || checkers[group] === undefined)
      return '"group" must be the index of a group';
    const mistake = checkers[group](event);
    if (mistake !== null) return mistake;
    playbacks[group]!.events.push(event as PlaybackEvent);
  }
  for (const playback of playbacks) playback.events.sort((one, other) => one.at - other.at);
  return { test, playbacks };
}
