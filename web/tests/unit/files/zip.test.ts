import { crc32 } from 'node:zlib';
import { Zip, ZipDeflate } from 'fflate';
import { expect, test } from 'vitest';
import { BadZip, Budget, entriesOf, MAX_UNPACKED, unpack } from '../../../src/files/zip';
import { submissionsOfZip } from '../../../src/share/zipped-submissions';
import { directoryAt, stating, zipOf } from '../../zips';
import { randomBelow, seeds } from '../random';

/** The text of each file, or why it has none. */
async function texts(zip: Buffer<ArrayBuffer>, budget = new Budget(), max?: number) {
  const found: Record<string, string> = {};
  for (const { path, content } of await unpack(await entriesOf(new Blob([zip])), budget, max))
    found[path] = content instanceof BadZip ? content.message : await content.text();
  return found;
}

test('files come out as they went in, stored or deflated', async () => {
  const below = randomBelow(1);
  const noise = Array.from({ length: 60_000 }, () => below(1e9).toString(36)).join();
  const files = { 'a/é.txt': 'é', empty: '', noise };
  for (const level of [0, 1] as const) expect(await texts(zipOf(files, { level }))).toEqual(files);
});

test('a streamed zip, with sizes after the data, is read', async () => {
  const parts: Uint8Array[] = [];
  const zip = new Zip((_, part) => parts.push(part));
  const file = new ZipDeflate('a.txt');
  zip.add(file);
  file.push(Buffer.from('streamed'), true);
  zip.end();
  expect(await texts(Buffer.concat(parts))).toEqual({ 'a.txt': 'streamed' });
});

test('the numbers of Zip64 are read', async () => {
  const extra = Buffer.alloc(8);
  extra.writeBigUInt64LE(4n);
  const zip = stating(0xffffffff, zipOf({ a: 'wide' }, { extra: { 99: extra } }));
  // The library refuses to write a field with the ID of Zip64. The field follows the one letter of the name.
  zip.writeUInt16LE(1, directoryAt(zip) + 46 + 1);
  const [body, end] = [zip.subarray(0, -22), Buffer.from(zip.subarray(-22))];
  const [record, locator] = [Buffer.alloc(56), Buffer.alloc(20)];
  record.write('PK\x06\x06');
  record.writeBigUInt64LE(1n, 32);
  record.writeBigUInt64LE(BigInt(body.length - directoryAt(zip)), 40);
  record.writeBigUInt64LE(BigInt(directoryAt(zip)), 48);
  locator.write('PK\x06\x07');
  locator.writeBigUInt64LE(BigInt(body.length), 8);
  expect(await texts(Buffer.concat([body, record, locator, end.fill(0xff, 8, 20)]))).toEqual({ a: 'wide' });
});

test('names are read as macOS and Windows write them', async () => {
  const zip = zipOf({ 'jos?': '1', 'src\\a.py': '2', './b': '3', 'src/': '', '__MACOSX/src/._a.py': '' });
  zip[directoryAt(zip) + 46 + 3] = 0x82;
  expect(await texts(zip)).toEqual({ josé: '1', 'src/a.py': '2', b: '3' });
});

/** "李" in GBK, the code page of Chinese Windows. */
const IN_GBK = Buffer.of(0xc0, 0xee);

function unicodePath(name: string, version = 1, crc = crc32(IN_GBK)): Buffer {
  const head = Buffer.of(version, 0, 0, 0, 0);
  head.writeUInt32LE(crc, 1);
  return Buffer.concat([head, Buffer.from(name)]);
}

test('a name in UTF-8 in an extra field counts, if it belongs to the name in the header', async () => {
  const nameWith = async (field: Buffer) => {
    const zip = zipOf({ '??': '' }, { extra: { 0x000a: Buffer.alloc(32), 0x7075: field } });
    IN_GBK.copy(zip, directoryAt(zip) + 46);
    return Object.keys(await texts(zip));
  };
  expect(await nameWith(unicodePath('李'))).toEqual(['李']);
  expect(await nameWith(unicodePath('.\\李\\a.json'))).toEqual(['李/a.json']);
  for (const unusable of [unicodePath('李', 1, 7), unicodePath('李', 2), Buffer.of(1)])
    expect(await nameWith(unusable)).toEqual(['└ε']);
});

test('a file that cannot be unpacked says why, and does not block the others', async () => {
  const changed = (place: (zip: Buffer) => number, byte: number) => {
    const zip = zipOf({ a: 'first', b: 'second' }, { level: 0 });
    zip[place(zip)] = byte;
    return texts(zip);
  };
  expect(await changed((zip) => zip.indexOf('first'), 70)).toEqual({
    a: 'it is damaged in the zip file',
    b: 'second',
  });
  expect((await changed((zip) => directoryAt(zip) + 8, 1))['a']).toMatch('password');
  expect((await changed((zip) => directoryAt(zip) + 10, 14))['a']).toMatch('method 14');
});

test('the limit applies to the stated sizes, and holds if they are understated', async () => {
  await expect(texts(stating(MAX_UNPACKED + 1, zipOf({ a: 'x' })))).rejects.toThrow(
    'more than the 500 MB limit',
  );
  const zeros = zipOf({ a: new Uint8Array(1_000_000) });
  expect((await texts(zeros, new Budget(10), 10))['a']).toHaveLength(10);
  await expect(texts(stating(10, zeros))).rejects.toThrow('its declared size');
  const budget = new Budget(5);
  await texts(zipOf({ a: 'four' }), budget);
  await expect(texts(zipOf({ a: 'four' }), budget)).rejects.toThrow('MB limit');
});

test.each(seeds(4))('a damaged zip is refused, or gives only true contents (seed %i)', async (seed) => {
  const below = randomBelow(seed);
  const files = { a: 'term '.repeat(40), 'b/c': 'vote' };
  const whole = zipOf(files, { mtime: '2020-01-01', extra: { 0x7075: unicodePath('é', 1, crc32('a')) } });
  for (let round = 0; round < 100; round++) {
    const zip = Buffer.from(whole.subarray(0, below(8) === 0 ? below(whole.length) : undefined));
    for (let left = 1 + below(3); left > 0; left--) zip[below(whole.length)] = below(256);
    const unpacked = await entriesOf(new Blob([zip]))
      .then((entries) => unpack(entries, new Budget()))
      .catch((failure: unknown) => {
        expect(failure).toBeInstanceOf(BadZip);
        return [];
      });
    for (const { content } of unpacked)
      if (content instanceof Blob) expect(Object.values(files)).toContain(await content.text());
  }
});

test('a student’s zip in an export is opened, and a bad one is a result of its own', async () => {
  const many = Array.from({ length: 51 }, (_, nth) => [`${nth}.json`, ''] as const);
  const huge = zipOf(Object.fromEntries(many));
  for (let at = directoryAt(huge); at >= 0; at = huge.indexOf('PK\x01\x02', at + 1))
    huge.writeUInt32LE(400_000, at + 24);
  const exported = zipOf({
    'ada_1_10_a.json': '{}',
    'bob_LATE_2_20_work.zip': zipOf({ 'work/b.json': '{}', 'deeper.zip': zipOf({ 'c.json': '{}' }) }),
    'cy_3_30_cut.zip': 'PK',
    'dee_4_40_huge.zip': huge,
  });
  const { files, skipped } = await submissionsOfZip('s.zip', new Blob([exported]), new Budget());
  expect(files.map(({ path, content }) => [path, !(content instanceof Error) || content.message])).toEqual([
    ['s.zip/ada_1_10_a.json', true],
    ['s.zip/bob_LATE_2_20_work.zip/work/b.json', true],
    ['s.zip/bob_LATE_2_20_work.zip/deeper.zip/c.json', true],
    ['s.zip/cy_3_30_cut.zip', 'this is not a zip file, or it is damaged or truncated'],
    ['s.zip/dee_4_40_huge.zip', 'it unpacks to more than the 20 MB limit. Unpack it yourself'],
  ]);
  expect(skipped).toEqual([]);
});
