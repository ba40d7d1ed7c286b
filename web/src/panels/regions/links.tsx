/** The editor's links: between regions, inside a region, and between single replicas or clients. */
import { useSignal } from '@preact/signals';
import { clientNames, replicaNames } from '../../engine/protocol/packed';
import type { Layout } from '../../engine/protocol/protocol';
import { editRegions, regionEditor } from '../../state/places/settings-sheet';
import { act, settings } from '../../state/run/run';
import { NumberField } from '../../ui/fields';
import { Select } from '../../ui/select';
import { LatencyField, roundTrip } from './latency-field';
import { isSameLink, linkBetween, regionOf, type Ends, type Link } from '../settings/layout-edits';
import { Row } from './row';

export function Links({ layout }: { layout: Layout }) {
  const listed = listedLinks(layout, regionEditor.value?.link);
  return (
    <div class="group">
      <h3>Links</h3>
      {listed.length > 0 && (
        <div>
          {listed.map((ends) => (
            <LinkRow key={JSON.stringify(ends.toSorted())} layout={layout} ends={ends} />
          ))}
        </div>
      )}
      <SingleLink />
    </div>
  );
}

/** Each pair of regions, each region's inside, the other links with values of their own, and the chosen one. */
function listedLinks({ regions, links }: Layout, chosen: Ends | undefined): Ends[] {
  const names = regions.map(({ name }) => name);
  const all: Ends[] = [
    ...names.flatMap((one, nth) => names.slice(nth + 1).map((other): Ends => [one, other])),
    ...names.map((name): Ends => [name, name]),
    ...links.map(({ between }) => between),
  ];

  const exists = (end: string) => names.includes(end) || everyone().includes(end);
  if (chosen?.every(exists)) all.push(chosen);

  return all.filter((ends, nth) => all.findIndex((other) => isSameLink(ends, other)) === nth);
}

function everyone(): string[] {
  const { replicas, clients } = settings.value!;
  return [...replicaNames(replicas), ...clientNames(clients)];
}

/** The links that apply between two ends, the most specific one first. */
function linksCovering(layout: Layout, [one, other]: Ends): Link[] {
  const widen = (end: string) => regionOf(layout, end)?.name ?? end;
  const candidates: Ends[] = [
    [one, other],
    [one, widen(other)],
    [widen(one), other],
    [widen(one), widen(other)],
  ];
  return candidates.flatMap((ends) => linkBetween(layout, ends) ?? []);
}

function LinkRow({ layout, ends }: { layout: Layout; ends: Ends }) {
  const { network, clients } = settings.value!;
  const covering = linksCovering(layout, ends);
  const latency = covering.find((link) => link.latency_ms)?.latency_ms ?? network.latency_ms;
  const loss = covering.find((link) => link.loss !== undefined)?.loss ?? network.loss;
  const lossPercent = Number((loss * 100).toFixed(4));

  const own = linkBetween(layout, ends);
  const change = async (values: Partial<Link>): Promise<string | null> => {
    const why = await act({ do: 'link', between: [...ends], ...own, ...values });
    return why?.message ?? null;
  };

  // The simulation never loses a client's messages.
  const canLose = !ends.some((end) => clientNames(clients).includes(end));
  const isSingle = ends.some((end) => everyone().includes(end));
  const chosen = regionEditor.value?.link;

  const name = ends[0] === ends[1] ? `Inside ${ends[0]}` : ends.join(' – ');
  const summary = roundTrip(latency) + (canLose && loss > 0 ? `, ${lossPercent}% loss` : '');

  return (
    <Row name={name} summary={summary} isTarget={chosen !== undefined && isSameLink(chosen, ends)}>
      <LatencyField value={latency} set={(latency_ms) => change({ latency_ms })} />
      {canLose && (
        <NumberField
          label="Loss between replicas, each way"
          unit="%"
          value={lossPercent}
          min={0}
          max={100}
          set={(percent) => change({ loss: Number((percent / 100).toFixed(6)) })}
        />
      )}
      {isSingle && own && (
        <button onClick={() => void act({ do: 'link', between: [...ends] })}>Reset this link</button>
      )}
    </Row>
  );
}

function SingleLink() {
  const chosenFrom = useSignal('S1');
  const chosenTo = useSignal('S2');

  const replicas = replicaNames(settings.value!.replicas);
  const from = replicas.includes(chosenFrom.value) ? chosenFrom.value : 'S1';
  const others = everyone().filter((name) => name !== from);
  const to = others.includes(chosenTo.value) ? chosenTo.value : others[0];
  if (to === undefined) return null;

  const options = (names: string[]) => names.map((name): [string, string] => [name, name]);
  return (
    <div class="pair" role="group" aria-label="A single link">
      <Select
        label="Link between"
        value={from}
        options={options(replicas)}
        set={(name) => (chosenFrom.value = name)}
      />
      <Select label="and" value={to} options={options(others)} set={(name) => (chosenTo.value = name)} />
      <button onClick={() => editRegions({ link: [from, to] })}>Edit</button>
    </div>
  );
}
