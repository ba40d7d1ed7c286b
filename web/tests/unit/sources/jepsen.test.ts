import { expect, test } from 'vitest';
import { Edn } from '../../../src/sources/histories/edn';
import { readJepsen } from '../../../src/sources/histories/jepsen';
import { shown } from '../../../src/sources/histories/value-texts';

const read = (text: string) => readJepsen('history.edn', text).operations;

test('an invocation and its completion by the same process are one operation, timed by position', () => {
  const operations = read(`
    {:process 0, :type :invoke, :f :write, :value 3}
    {:process :nemesis, :type :info, :f :start, :value nil}
    {:process 1, :type :invoke, :f :read, :value nil} ; a comment
    {:process 0, :type :ok, :f :write, :value 3}
    {:process 1, :type :ok, :f :read, :value 3}`);
  expect(operations).toEqual([
    { client: '0', op: 'put', key: '', value: '3', invoked: 0, returned: 3, outcome: 'ok' },
    { client: '1', op: 'get', key: '', result: '3', invoked: 2, returned: 4, outcome: 'ok' },
  ]);
});

test('failed operations are dropped, and indeterminate ones stay open', () => {
  const operations = read(`[
    {:process 0 :type :invoke :f :cas :value [1 2]} {:process 0 :type :fail :f :cas :value [1 2]}
    {:process 1 :type :invoke :f :cas :value [nil 2]} {:process 1 :type :info :f :cas :error :timeout}
    {:process 2 :type :invoke :f :append :value "x"}]`);
  expect(operations).toEqual([
    {
      client: '1',
      op: 'compare_and_set',
      key: '',
      expected: null,
      value: '2',
      invoked: 2,
      returned: null,
      outcome: 'unknown',
    },
    { client: '2', op: 'append', key: '', value: 'x', invoked: 4, returned: null, outcome: 'unknown' },
  ]);
});

test('independent-key tuples, records and an explicit :key are read', () => {
  expect(
    read(`#jepsen.history.Op{:index 0, :process 0, :type :invoke, :f :read, :value [:x nil]}
          #jepsen.history.Op{:index 1, :process 0, :type :ok, :f :read, :value [:x 7]}
          #jepsen.history.Op{:index 2, :process 0, :type :invoke, :f :cas, :value [:x [7 8]]}`),
  ).toMatchObject([
    { op: 'get', key: 'x', result: '7' },
    { op: 'compare_and_set', key: 'x', expected: '7', value: '8' },
  ]);
  expect(read('{:process 0 :type :invoke :f :write :key "y" :value 1}')).toMatchObject([
    { key: 'y', value: '1' },
  ]);
});

test('tuples may hold all parts of a cas, and the maps may be in a vector', () => {
  expect(
    read(`[{:process 0 :type :invoke :f :cas :value ["x" nil "1"]}
           {:process 1 :type :invoke :f :write :value ["x" "2"]}]`),
  ).toMatchObject([
    { op: 'compare_and_set', key: 'x', expected: null, value: '1' },
    { op: 'put', key: 'x', value: '2' },
  ]);
  // With an explicit :key, a pair is a plain value.
  expect(read('{:process 0 :type :invoke :f :write :key "x" :value [1 2]}')).toMatchObject([
    { key: 'x', value: '[1,2]' },
  ]);
});

test('by default, a read of nil gives no information, and a get of nil means the key was absent', () => {
  const found = (f: string, value: string) =>
    read(`{:process 0 :type :invoke :f ${f} :value nil} {:process 0 :type :ok :f ${f} :value ${value}}`)[0];
  expect(found(':read', 'nil')).toEqual({
    client: '0',
    op: 'get',
    key: '',
    invoked: 0,
    returned: 1,
    outcome: 'unknown',
  });
  expect(found(':get', 'nil')).toMatchObject({ result: null, outcome: 'ok' });
  expect(found(':read', '0')).toMatchObject({ result: '0', outcome: 'ok' });
  const keyed = `{:process 0 :type :invoke :f :read :value [1 nil]} {:process 0 :type :ok :f :read :value [1 nil]}`;
  expect(read(keyed)).toMatchObject([{ key: '1', outcome: 'unknown' }]);
});

test('writing nil deletes', () => {
  expect(read('{:process 0 :type :invoke :f :write :value nil}')).toMatchObject([{ op: 'delete' }]);
});

/** The same operations in each format that Jepsen has printed. */
const LINES = `0 :invoke :write 3
:nemesis :info :start "Cut off {:n1 #{:n2}}"
1 :invoke :read nil
0 :info :write 3 :timeout
1 :ok :read 3
2 :invoke :cas [3 4]
2 :fail :cas [3 4] [:not-found "no such key"]`;

test('one operation per line is read, bare or from a log, with any column separator', () => {
  const expected = [
    { client: '1', op: 'get', key: '', result: '3', invoked: 3, returned: 5, outcome: 'ok' },
    { client: '0', op: 'put', key: '', value: '3', invoked: 1, returned: null, outcome: 'unknown' },
  ];
  const byClient = (text: string) =>
    read(text).sort((one, other) => Number(other.client) - Number(one.client));
  const prefixed = (prefix: string) => LINES.replace(/^/gm, prefix);
  for (const text of [
    LINES,
    LINES.replace(/ (?=:)|(?<=:\w+) /g, '\t'),
    LINES.replace(/ (?=:)/g, '    '),
    `${LINES.replace(/\n/g, '\r\n')}\r\n\r\n`,
    prefixed('INFO  jepsen.util - '),
    prefixed('INFO [2026-01-01 10:00:00,123] jepsen worker 3 - jepsen.util '),
    prefixed('2026-01-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 3] jepsen.util: '),
  ]) {
    expect(byClient(text), text).toEqual(expected);
  }
});

test('other log lines are skipped, and an error may span lines', () => {
  const log = `INFO  jepsen.core - Worker 0 starting {:type :none}
INFO  jepsen.util - 0\t:invoke\t:write\t[1 2]
java.net.SocketTimeoutException: Read timed out
INFO  jepsen.util - 0\t:ok\t:write\t[1 2]`;
  expect(read(log)).toMatchObject([{ key: '1', value: '2', invoked: 2, returned: 4 }]);
  const long = '0 :invoke :write 1\n0 :info :write 1 no answer:\n  it took too long\n1 :invoke :read nil';
  expect(read(long)).toHaveLength(2);
  expect(() => read('0 :invoke :write 1\n0 :o')).toThrow(
    'history.edn: line 2, column 1: expected a line like',
  );
  expect(() => read('0 :invoke :write 1\nand then\n')).toThrow(
    'history.edn: line 2, column 1: expected a line like',
  );
  expect(() => read('0 :invoke :write [1')).toThrow('history.edn: line 1, column 1: "[1" is not a value');
});

test('a whole jepsen.log is read, with the options before its operations and the analysis after them', () => {
  const logged = (logger: string, text: string) =>
    `2025-05-06 07:08:09,100{GMT}\tINFO\t[jepsen worker 0] jepsen.${logger}: ${text}`;
  const log = [
    logged('core', 'Running test:'),
    '{:nodes ["n1" "n2"]\n :generator ({:type :invoke, :f :read})}\n',
    logged('util', '0\t:invoke\t:write\t3'),
    logged('print', '0\t:ok\t:write\t3'),
    logged('core', '{:valid? true, :last-op {:type :ok, :f :write, :value 3},'),
    ' :op {:process 0,\n  :type :ok, :f :write}}',
    '0\t:ok\t:write\t3',
  ].join('\n');
  expect(read(log)).toMatchObject([{ op: 'put', value: '3', outcome: 'ok' }]);
});

test('a title line is allowed', () => {
  expect(read(`My history\n\n${LINES}`)).toHaveLength(2);
  expect(read('My history\n[\n{:process 0 :type :invoke :f :write :value 1}]')).toHaveLength(1);
});

test('non-clients are recognised by their operations, not by their name', () => {
  expect(
    read(`{:process "C1" :type :invoke :f :write :value 1}
          {:process :nemesis :type :info :f :kill :value nil}
          {:process 7 :type :info :f :note :value nil}`),
  ).toMatchObject([{ client: 'C1', value: '1' }]);
});

test('values of any kind are told apart', () => {
  const put = (value: string) => read(`{:process 0 :type :invoke :f :write :value ${value}}`)[0]?.value;
  expect(put('{:a 1 :b 2}')).toBe(put('{:b 2 :a 1}'));
  expect(put('{:a 1}')).not.toBe(put('{:a 2}'));
  expect(put('#{1 2}')).not.toBe(put('#{1 3}'));
  expect(put('9007199254740993')).toBe('9007199254740993');
});

test('errors are reported with file, place and what is allowed', () => {
  for (const [text, said] of [
    ['{:process 0', 'line 1, column 1: no } closes this {'],
    ['"open', 'this is not a history: '],
    ['7', 'this is not a history: '],
    ['', 'this is not a history: '],
    ['[{:process 0 :type :info} 7]', 'line 1, column 27: expected a map'],
    ['[{:process 0 :type :info}', 'line 1, column 26: the list is not closed: ] is missing'],
    ['{:type :invoke}', 'line 1, column 1: :process is missing'],
    ['{:process 0 :type :done}', 'line 1, column 1: :type is "done": expected :invoke, :ok, :fail or :info'],
    ['{:process 0 :type :invoke :f :txn}', 'line 1, column 1: :f is "txn": expected :read, :write, :cas'],
    ['{:process 0 :type :ok :f :read :value 1}', 'line 1, column 1: process 0 has not invoked an operation'],
    ['{:process 0 :type :invoke :f :append :value nil}', 'line 1, column 1: :value is nil'],
    ['{:process 0 :type :invoke :f :cas :value 1}', 'line 1, column 1: :value is 1: a cas needs'],
  ] as const) {
    expect(() => read(text), text).toThrow(`history.edn: ${said}`);
  }
  expect(read('[]')).toEqual([]);
});

test.for([
  { written: '[0 4]', found: '[0 "4"]', count: 1 },
  { written: '[0 "-1.5"]', found: '[0 -1.5]', count: 1 },
  { written: '[4 "4"]', found: '[4 "4"]', count: 0 },
  { written: '[0 4]', found: '[0 "5"]', count: 0 },
])('a write of $written and a read of $found raise $count questions', ({ written, found, count }) => {
  const text = `0 :invoke :write ${written}\n1 :invoke :read ${found}\n1 :ok :read ${found}\n`;
  expect(readJepsen('history.txt', text).questions).toHaveLength(count);
});

test.for([24, 150])('a value with %i nested maps is refused before its text is built', (depth) => {
  const value = `${'{:a '.repeat(depth)}1${'}'.repeat(depth)}`;
  expect(() => read(`{:process 0 :type :invoke :f :write :value ${value}}`)).toThrow(
    'more than 100 MB as text',
  );
});

test.for(['[]', '{}', String.raw`{:a #{1 "\"\n" {[] nil}} :b [99999999999999999999 {:c #{}}]}`])(
  'the limit on the text of %s is exact',
  (edn) => {
    const value = new Edn(edn).next();
    const text = shown(value);

    expect(shown(value, text.length)).toBe(text);
    expect(() => shown(value, text.length - 1)).toThrow('as text');
  },
);
