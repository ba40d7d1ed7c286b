/** The essay's still pictures. They are narrow enough to read on a phone, and need no script. */
import { escaped } from '../../src/files/xml.ts';

type Words = (key: string) => string;

const text = (x: number, y: number, look: string, words: string): string =>
  `<text x="${x}" y="${y}" class="${look}">${words}</text>`;

/** A line with a head at its end, which is at (x, y) and points `angle` degrees clockwise from right. */
const arrow = (line: string, x: number, y: number, angle: number): string =>
  `<path class="arrow" d="${line}"/><path class="head" d="M0 0-9-4.5v9z" transform="translate(${x} ${y}) rotate(${angle})"/>`;

/** Figure 4 of the paper. A slash in a label breaks its line. */
function roles(words: Words): string {
  const role = (name: string, y: number) =>
    `<rect class="${name}" x="130" y="${y - 21}" width="124" height="42" rx="21"/>${text(192, y, 'name', words(name))}`;
  const label = (key: string, x: number, y: number, look: string) =>
    words(key)
      .split(' / ')
      .map((line, nth, all) => text(x, y + 17 * (nth - (all.length - 1) / 2), look, line))
      .join('');
  return `<svg viewBox="0 0 380 270" aria-hidden="true">
${role('follower', 25)}${role('candidate', 135)}${role('leader', 245)}
${arrow('M214 49v56', 214, 111, 90)}${label('timeout', 224, 79, 'start')}
${arrow('M214 159v56', 214, 221, 90)}${label('win', 224, 189, 'start')}
${arrow('M256 124h20a11 11 0 0 1 0 22h-14', 256, 146, 180)}${label('retry', 296, 135, 'start')}
${arrow('M170 111v-56', 170, 49, -90)}${label('lose', 160, 80, 'end')}
${arrow('M127 245H36q-16 0-16-16V41q0-16 16-16h85', 127, 25, 0)}${label('deposed', 32, 214, 'start')}
</svg>`;
}

function majorities(words: Words): string {
  const replicas = [1, 2, 3, 4, 5].map((number) => {
    const x = 70 * number - 20;
    const look = number === 3 ? 'shared' : 'follower';
    return `<circle class="${look}" cx="${x}" cy="80" r="23"/>${text(x, 80, `name ${look}`, `S${number}`)}`;
  });
  return `<svg viewBox="0 0 380 160" aria-hidden="true">
<rect class="group first" x="14" y="34" width="210" height="80" rx="22"/>${text(119, 17, 'name first', words('first'))}
<rect class="group second" x="156" y="46" width="210" height="80" rx="22"/>${text(261, 144, 'name second', words('second'))}
${replicas.join('')}
</svg>`;
}

/** The two majorities that a direct switch from three replicas to five would allow (§6, Figure 10). */
function twoLists(words: Words): string {
  const replicas = [1, 2, 3, 4, 5].map((number) => {
    const x = 70 * number - 20;
    return `<circle class="follower" cx="${x}" cy="130" r="23"/>${text(x, 130, 'name', `S${number}`)}`;
  });
  const list = (key: string, y: number, right: number) =>
    `<path class="list ${key}" d="M22 ${y + 9}V${y}H${right}v9"/>${text(22, y - 14, `list-name ${key}`, words(`${key} list`))}`;
  const majority = (key: string, x: number, width: number) =>
    `<rect class="group ${key}" x="${x}" y="94" width="${width}" height="72" rx="22"/>` +
    text(x + width / 2, 184, `name ${key}`, words(key)) +
    text(x + width / 2, 206, 'middle', words(`${key} elects`));

  return `<svg viewBox="0 0 380 220" aria-hidden="true">
${list('second', 28, 358)}${list('first', 72, 218)}
${majority('first', 18, 134)}${majority('second', 158, 204)}
${replicas.join('')}
</svg>`;
}

const DIAGRAMS: Record<string, (words: Words) => string> = { roles, majorities, 'two-lists': twoLists };

/** The caption says in words what the picture shows. */
export function diagramHtml(id: string, fields: Map<string, string>): string {
  const draw = DIAGRAMS[id];
  if (!draw) throw new Error(`there is no diagram "${id}"`);
  const words: Words = (key) => {
    const found = fields.get(key);
    if (found === undefined) throw new Error(`the diagram "${id}" has no "${key}"`);
    return escaped(found);
  };
  return `<figure class="diagram" id="diagram-${id}">${draw(words)}<figcaption>${words('caption')}</figcaption></figure>`;
}
