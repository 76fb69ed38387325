// Sets up and closes the EventStoreDB client, and adds timeouts to its reads.
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { EventStoreDBClient } from '@eventstore/db-client';
import type {
  AllStreamResolvedEvent,
  ChannelCredentialOptions,
  ResolvedEvent,
  StreamingRead,
} from '@eventstore/db-client';
import grpc from '@eventstore/db-client/generated/streams_grpc_pb.js';
import { credentials as grpcCredentials, type ChannelCredentials } from '@grpc/grpc-js';
import { parseConnectionString, type ConnectionSettings } from '../connection-string/index.ts';
import { LogError } from '../errors.ts';
import { findTlsFault, readTlsSettings } from './tls.ts';

// gRPC sends an IP address as the TLS server name, which Node refuses. Without that name, the certificate is still
// checked against the address. See decision 24.
const secure = Object.getPrototypeOf(grpcCredentials.createSsl()) as ChannelCredentials;
const createConnector = secure['_createSecureConnector'];
secure['_createSecureConnector'] = function (this: ChannelCredentials, ...given) {
  const connector = createConnector.apply(this, given);
  const { connectionOptions } = connector as unknown as { readonly connectionOptions: ConnectionOptions };
  if (isIP(connectionOptions.servername ?? '')) delete connectionOptions.servername;
  return connector;
};

/** Creates a client. It never sees the connection string, which it would print. @throws LogError */
export function connect(connectionString: string): EventStoreDBClient {
  const settings = parseConnectionString(connectionString);
  const tls = readTlsSettings(settings);
  return patchClient(createClient(settings, tls), () => findTlsFault(settings, tls));
}

function createClient({ hosts, credentials, options }: ConnectionSettings, tls: ChannelCredentialOptions) {
  // Unless it throws, a refused append would be taken for a written one.
  const common = { ...options, throwOnAppendFailure: true };
  if (options.dnsDiscover) return new EventStoreDBClient({ ...common, discover: hosts[0] }, tls, credentials);
  if (hosts.length > 1) return new EventStoreDBClient({ ...common, endpoints: [...hosts] }, tls, credentials);
  return new EventStoreDBClient({ ...common, endpoint: hosts[0] }, tls, credentials);
}

/** The user that a connection string names, if any. */
export const userOf = (connectionString: string): string | undefined =>
  parseConnectionString(connectionString).credentials?.username;

export type BatchAppendCall = ReturnType<InstanceType<typeof grpc.StreamsClient>['batchAppend']>;

/** How long closing waits for a connection that is still being opened, in ms. */
const CLOSING = 1_000;

// These three reach the client's protected members, which TypeScript allows in brackets. See decision 24.
function patchClient(client: EventStoreDBClient, findCause: () => Promise<Error | undefined>): EventStoreDBClient {
  // Send each append in its own call, avoiding the client's module-level batch state (see `AppendStream`).
  client['supports'] = () => Promise.resolve(false);
  // The client does not await its own error handler. If that finds no node, as during a leader election, the
  // unhandled rejection would crash the process. Ignoring it is safe, because the next call looks for a node again.
  const handleError = client['handleError'];
  client['handleError'] = (...failed) => handleError(...failed).catch(() => {});
  // When the client finds none of several nodes, it does not say why.
  const getChannel = client['getChannel'];
  client['getChannel'] = () =>
    getChannel().catch(async (error: unknown) => {
      throw (await findCause()) ?? error;
    });
  return client;
}

/** Opens a long-lived append call to the cluster's leader. */
export function openBatchAppend(client: EventStoreDBClient): Promise<BatchAppendCall> {
  const open = client['GRPCStreamCreator'](grpc.StreamsClient, 'batchAppend', (service) =>
    service.batchAppend(...client['callArguments']({ requiresLeader: true }, { deadline: Infinity })),
  );
  return open();
}

/** Cancels open calls and closes the connection. */
export async function disconnect(client: EventStoreDBClient): Promise<void> {
  await client.dispose();
  // `dispose` leaves the channel open, with its socket and its keep-alive timer.
  const closed = client['getChannel']().then((channel) => channel.close());
  await withTimeout(CLOSING, closed).catch(() => {});
}

/** Rejects after `ms` unless the promise settles first. A later result is ignored. */
export async function withTimeout<T>(ms: number, promise: Promise<T>): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new LogError(`no answer within ${ms} ms`)), ms);
  });
  promise.catch(() => {});
  try {
    return await Promise.race([promise, late]);
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Collects all events of a read. The client's reads have no deadline, so this cancels the read after `ms`.
 * @throws the client's errors, or LogError on a timeout
 */
export async function collectEvents<E extends ResolvedEvent | AllStreamResolvedEvent>(
  read: StreamingRead<E>,
  ms: number,
): Promise<E[]> {
  const events: E[] = [];
  const ended = new Promise<void>((resolve, reject) => {
    read.on('data', (event: E) => events.push(event));
    read.on('end', resolve);
    read.on('error', reject);
  });
  try {
    await withTimeout(ms, ended);
  } catch (error) {
    await withTimeout(CLOSING, read.cancel()).catch(() => {});
    throw error;
  }
  return events;
}
