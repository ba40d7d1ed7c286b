/** Advice that depends on the words of an error. Where none fits, the cause's usual advice stands. */
import { advice, type Advice } from './advice';
import { hasNetworkError } from '../facts/errors';
import type { Fact, Product } from '../facts/facts';

type Table = [error: RegExp, Advice][];

const lookedUp = (table: Table, text: string) => table.find(([error]) => error.test(text))?.[1];

const EXPECTED_NAMES: Partial<Record<Product, string>> = {
  consul: 'A server’s certificate needs the name server.DATACENTER.consul.',
  nomad: 'A server’s certificate needs the name server.REGION.nomad.',
  vault: 'Or set leader_tls_servername in retry_join to a name that it has.',
};

const TLS: Table = [
  [
    /has expired|not yet valid|expired certificate/,
    advice('Check the clocks of both machines. If they are right, renew the certificate.', 'tls'),
  ],
  [
    /unknown (?:certificate )?authority/,
    advice(
      (product) =>
        `One side does not trust the CA that signed the other’s certificate. Give both the same CA${product === 'vault' ? ' (leader_ca_cert_file in retry_join)' : ''}, and look for certificates that are left over from an older one.`,
      'tls',
    ),
  ],
  [
    /does not match any of/,
    advice(
      'The caller’s certificate does not cover the address from which it connects. If that is its real address, add it to the certificate, or make a name in the certificate resolve to it (a wildcard needs reverse DNS). If not, look for NAT or a proxy between the members.',
      'tls',
    ),
  ],
  [
    /is valid for|not valid for|any IP SANs/,
    advice(
      (product) =>
        `The certificate lacks the name or address that the error shows. If that is the right one to connect to, reissue the certificate with it. ${EXPECTED_NAMES[product] ?? ''}`.trim(),
      'tls',
    ),
  ],
  [
    /first record does not look like|HTTP response to HTTPS client|HTTP request to an HTTPS|oversized record/,
    advice(
      'One side uses TLS and the other does not. The caller may just be a health check. If it is a member or a client, give both the same TLS settings and URL scheme.',
      'tls',
    ),
  ],
  [
    /key usage/,
    advice('Issue the certificate for both uses, server and client authentication: a member is both.', 'tls'),
  ],
  [
    /(?:didn.t|did not) provide a certificate|certificate required/,
    advice(
      'The side that connects sent no certificate. Give it one from the CA that the other side trusts.',
      'tls',
    ),
  ],
  [
    /PEM|private key does not match|failed to parse/,
    advice('Check that the certificate file and the key file are readable PEM, and belong together.', 'tls'),
  ],
  [
    /remote error: tls: /,
    advice(
      'The other side ended the handshake, and only its log says why. Read it. For “bad certificate”, check that it trusts the CA of this member’s certificate, and accepts its names and dates.',
      'tls',
    ),
  ],
];

const VAULT_CLUSTER_PORT = advice(
  'Vault generates its cluster port’s certificates itself, and a server gets them when it joins. Read the peer’s log, and run vault status there: has it finished its join, and is it unsealed? If so, check that its cluster_addr leads to it, with no proxy that terminates TLS.',
  'tls',
);

/** A Vault joins through the API port, with the operator's certificates. All its other traffic uses the cluster port. */
export const tlsAdvice = ({ kind, text }: Fact, product: Product): Advice | undefined =>
  product === 'vault' && kind === 'bad-certificate' ? VAULT_CLUSTER_PORT : lookedUp(TLS, text);

export const dnsAdvice = ({ text }: Fact): Advice | undefined =>
  /lookup \S+ on \S+: (?:read|write|dial) (?:udp|tcp)|lookup [^"]*i\/o timeout/.test(text)
    ? advice(
        'The DNS server did not answer, so the name may be right. Check that server, and the route to it.',
      )
    : undefined;

const ASK_THE_PEER = advice(
  'This error does not point to the network. Read the other server’s log at the same time: it should say more.',
  'joining',
);

const JOINING: Table = [
  [
    /Vault is sealed|not initialized/,
    advice(
      'The server at that address is sealed or not initialized. Initialize one server only, and unseal it; the others can then join it. A server that finds its own address in retry_join logs this too.',
      'joining',
    ),
  ],
  [
    /keys could decrypt|[Ee]ncryption is (?:not )?configured|state is (?:not )?encrypted/,
    advice(
      'Give all agents the same gossip key (encrypt). A keyring in the data directory overrides that setting.',
      'gossipKey',
    ),
  ],
];

export const joinAdvice = ({ text }: Fact): Advice | undefined =>
  lookedUp(JOINING, text) ?? (hasNetworkError(text) ? undefined : ASK_THE_PEER);

/** For failed connections whose errors are all whole, and none of the network. */
export const peerAdvice = (lines: readonly Fact[]): Advice | undefined =>
  lines.length > 0 && lines.every(({ text }) => /error"?[=:] ?".*"/.test(text) && !hasNetworkError(text))
    ? ASK_THE_PEER
    : undefined;

const FATAL: Table = [
  [
    /out of memory|cannot allocate memory/,
    advice('Give the process more memory, and check its limits and the size of its data.'),
  ],
  [
    /runtime error: |concurrent map |unexpected signal|SIGSEGV|SIGBUS/,
    advice(
      'This is a bug in the program, which damaged data may trigger. Copy the data directory, and look for the first frames of the stack trace in the program’s bug tracker and release notes.',
    ),
  ],
  [
    /bolt[^"]*: timeout|file already locked/,
    advice(
      'Another process has this data directory open, perhaps an older copy of this one. Stop it. Do not delete anything.',
    ),
  ],
  [
    /cannot fetch cluster info from peer urls/,
    advice(
      'This member is trying to join, but cannot get the member list from any of the others in --initial-cluster. The warnings before this line have each error. Check that one of them is running, and can be reached at that peer URL.',
      'membership',
    ),
  ],
  [
    /address already in use/,
    advice(
      'Another process is listening on that port, perhaps an older copy of this one. Stop it, or choose another port. Also check that the settings do not name the port twice.',
    ),
  ],
  [
    /cannot assign requested address/,
    advice(
      'This machine does not have that address. Restore its old address, or correct the listen address.',
    ),
  ],
  [
    /permission denied/,
    advice('Give the user that runs the process access to what the error names, then start it again.'),
  ],
];

export const fatalAdvice = ({ text }: Fact): Advice | undefined => lookedUp(FATAL, text);
