import defaults from '../../../../crate/cluster/src/new-run.json';

/**
 * A run that the page or `Cluster` makes by itself behaves like a real deployment. Files keep the format's defaults.
 * It starts with sessions, because a beginner's first put should be one request and one log entry.
 */
export function newRun(title: string, latency_ms = defaults.network.latency_ms as [number, number]) {
  return { title, ...defaults, network: { ...defaults.network, latency_ms } };
}
