/** Sends a typed line, if the run has its client and its replica. */
import { clientName, clientNames, replicaNames } from '../../engine/protocol/packed';
import { isTestFile } from '../../files/test-file';
import { notify, type Remedy } from '../../state/browser/notices';
import { importOrNotify } from '../../state/browser/parts';
import { hidesRules, scenarioText, settings } from '../../state/run/run';
import { hasRunControls } from '../../state/controls/run-controls';
import { embedded } from '../../state/browser/storage';
import { hasTask } from '../../state/places/activity-card';
import { showDialog } from '../../ui/dialogs';
import { sendRequest, type Request } from './quick-request';
import { currentCluster, startOver } from '../settings/start-over';
import { asksForAllKeys } from '../../engine/words/request-habits';
import { parseRequest, splitPrefix } from '../../engine/words/parse-request';

/** Why a line was not sent. It has no text if the run has refused the request, because a notice then says why. */
export interface Refusal {
  text?: string;
  remedy?: Remedy;
}

/** The client that joins when a line names it. Only free play has one. */
export function nextClient(): string | undefined {
  const run = settings.value;
  const isFixed = !hasRunControls.value || hasTask.value || hidesRules.value;
  if (!run || isFixed || isTestFile(scenarioText.value ?? '')) return undefined;

  return run.clients < run.limits.clients ? clientName(run.clients) : undefined;
}

export async function sendLine(line: string): Promise<Request | Refusal> {
  // An embed has no table of stores.
  if (asksForAllKeys(splitPrefix(line).command) && !embedded) {
    const remedy = { text: 'All stores', press: () => showDialog('state') };
    return { text: 'No request lists the keys, but a table shows them all.', remedy };
  }

  const request = parseRequest(line);
  if (typeof request === 'string') return { text: request };

  const run = settings.peek()!;
  const [replicas, clients] = [replicaNames(run.replicas), clientNames(run.clients)];
  const { client, to } = request;
  if (to !== 'leader' && !replicas.includes(to))
    return { text: `There is no ${to}: this run has ${listed(replicas, 'replica')}.` };

  if (client === nextClient()) {
    const refusal = await join(client);
    if (refusal) return refusal;
  } else if (!clients.includes(client)) {
    const next = nextClient() ? `, and you can add ${nextClient()}` : '';
    return { text: `There is no ${client}: this run has ${listed(clients, 'client')}${next}.` };
  }

  return (await sendRequest(request)) ? request : {};
}

/** Sends lines that no field shows, in their order. A notice says why one is refused. */
export async function sendLines(lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    const result = await sendLine(line);
    if (!('do' in result) && result.text)
      notify(`“${line}” was not sent. ${result.text}`, 'bad', result.remedy);
  }
}

async function join(client: string): Promise<Refusal | undefined> {
  const joined = await (await importOrNotify(() => import('../members/add-member')))?.addClient();
  if (joined === 'joined') return undefined;
  if (joined !== 'changes-history') return { text: `${client} was not added, so send the request again.` };

  const cluster = currentCluster();
  const press = () => void startOver({ ...cluster, clients: cluster.clients + 1 });
  return {
    text: `Adding ${client} would change what has already happened in this run.`,
    remedy: { text: `Start over with ${client}`, press },
  };
}

function listed(names: string[], kind: string): string {
  if (names.length === 0) return `no ${kind}s`;
  if (names.length === 1) return `only the ${kind} ${names[0]}`;
  return `the ${kind}s ${names[0]} ${names.length === 2 ? 'and' : 'to'} ${names.at(-1)}`;
}
