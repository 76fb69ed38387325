// A server that speaks EventStoreDB's gRPC protocol and behaves as the recorded facts say, for tests and benches.
import { once } from 'node:events';
import { createServer as createHttpsServer } from 'node:https';
import { createServer } from 'node:net';
import type { AddressInfo, Server as NetServer, Socket } from 'node:net';
import { Server as GrpcServer, ServerCredentials } from '@grpc/grpc-js';
import { Accounts, type Roles } from './accounts.ts';
import { noFaults, type Faults } from './faults.ts';
import type { Network } from './network.ts';
import type { ServerVersion, Subscription } from './reads.ts';
import { servicesOf, type Call, type Counts, type Host } from './services.ts';
import { Store } from './store.ts';
import { consumerTooSlow, noLeader, notLeader, notReady, unauthenticated, type CallError } from './wire.ts';

export interface TestServerOptions {
  /** The server version whose quirks to imitate. Default: 23.10. */
  readonly version?: ServerVersion;
  /** The file in which records are persisted. */
  readonly file?: string;
  /** Another server's store, to make two nodes of one cluster. Each has its own faults. */
  readonly store?: Store;
  /** Default: any free port, which is kept across restarts. */
  readonly port?: number;
  readonly tls?: { readonly certificate: string; readonly key: string };
  /** The first account. It may read $all, and `admin` is in `$admins`. Calls without an account are then refused. */
  readonly credentials?: { readonly username: string; readonly password: string };
  readonly faults?: Partial<Faults>;
  /** What clients reach it through, so that a test can cut them off. They then look for the node as in a cluster. */
  readonly network?: Network;
}

/** Larger messages get RESOURCE_EXHAUSTED, as on the real server. */
const MAX_MESSAGE_BYTES = 16 * 1024 * 1024;

export class TestServer implements Host {
  store: Store;
  readonly version: ServerVersion;
  readonly faults: Faults;
  readonly subscriptions = new Set<Subscription>();
  readonly counts: Counts = { append: 0, batchAppend: 0, read: 0, subscribe: 0 };
  port: number;
  readonly accounts = new Accounts();
  private readonly options: TestServerOptions;
  private readonly sockets = new Set<Socket>();
  private listening: NetServer | undefined;
  private grpc: GrpcServer | undefined;
  /** While this node is a deposed leader: the node that leads now. */
  private successor: TestServer | undefined;

  private constructor(options: TestServerOptions) {
    this.options = options;
    this.store = options.store ?? new Store(options.file);
    this.version = options.version ?? '23.10';
    this.faults = { ...noFaults(), ...options.faults };
    this.port = options.port ?? 0;
    if (!options.credentials) return;
    const { username, password } = options.credentials;
    this.accounts.passwords.set(username, password);
    if (username !== 'admin') this.store.writeMetadata('$all', { $acl: { $r: [username] } });
  }

  static async start(options: TestServerOptions = {}): Promise<TestServer> {
    const server = new TestServer(options);
    await server.comeBack();
    return server;
  }

  get connectionString(): string {
    const { tls, credentials } = this.options;
    const user = credentials ? `${credentials.username}:${encodeURIComponent(credentials.password)}@` : '';
    const host = `127.0.0.1:${this.publicPort}`;
    // The client looks for a node only if it is given several.
    return `esdb://${user}${this.options.network ? `${host},${host}` : host}?tls=${tls ? 'true' : 'false'}`;
  }

  get publicPort(): number {
    return this.options.network?.port ?? this.port;
  }

  /** Cuts it off from the other nodes, but not from its clients. It keeps the log as it is now, and gets nothing new. */
  depose(successor: TestServer): void {
    this.successor = successor;
    this.store = this.store.copy();
    this.fault({ muteSubscriptions: true });
  }

  /** A deposed leader that reaches the others again exits, and catches up once it has been restarted. */
  async rejoin(): Promise<void> {
    await this.goAway();
    this.store = this.successor?.store ?? this.store;
    this.successor = undefined;
    this.fault({ muteSubscriptions: false });
    await this.comeBack();
  }

  fault(changes: Partial<Faults>): void {
    Object.assign(this.faults, changes);
  }

  dropConnections(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  /** Drops all subscriptions, as if their consumers were too slow. */
  dropSubscriptions(): void {
    for (const subscription of this.subscriptions) subscription.drop(consumerTooSlow());
  }

  /** Stops answering: port closed, connections cut. What was stored stays. */
  async goAway(): Promise<void> {
    const listening = this.listening;
    if (!listening) return;
    this.listening = undefined;
    const closed = once(listening, 'close');
    listening.close();
    this.dropConnections();
    this.grpc?.forceShutdown();
    await closed;
  }

  /** Answers again, on the same port. */
  async comeBack(): Promise<void> {
    const { tls } = this.options;
    const grpc = new GrpcServer({ 'grpc.max_receive_message_length': MAX_MESSAGE_BYTES });
    for (const [definition, implementation] of servicesOf(this)) grpc.addService(definition, implementation);
    const secured = tls
      ? ServerCredentials.createSsl(null, [
          { cert_chain: Buffer.from(tls.certificate), private_key: Buffer.from(tls.key) },
        ])
      : ServerCredentials.createInsecure();
    const injector = grpc.createConnectionInjector(secured);
    const https =
      tls &&
      createHttpsServer(
        { cert: tls.certificate, key: tls.key },
        (...exchange) => void this.accounts.serveHttp(...exchange),
      );
    const listening = createServer({ noDelay: true }, (socket) => {
      this.sockets.add(socket);
      socket.on('close', () => this.sockets.delete(socket));
      socket.on('error', () => {});
      if (!https) return injector.injectConnection(socket);
      // The first message of a handshake lists the client's protocols.
      socket.once('data', (hello) => {
        socket.pause().unshift(hello);
        if (hello.includes('http/1.1')) https.emit('connection', socket);
        else injector.injectConnection(socket);
      });
    });
    listening.listen(this.port, '127.0.0.1');
    await once(listening, 'listening');
    this.port = (listening.address() as AddressInfo).port;
    if (this.options.network) this.options.network.target = this.port;
    this.grpc = grpc;
    this.listening = listening;
  }

  async stop(): Promise<void> {
    await this.goAway();
    this.store.close();
  }

  dropPeer(peer: string): void {
    const port = Number(peer.slice(peer.lastIndexOf(':') + 1));
    for (const socket of this.sockets) if (socket.remotePort === port) socket.destroy();
  }

  refuse(call?: Call, writes = false): CallError | undefined {
    if (this.faults.notReady) return notReady();
    if (this.faults.leaderless) return noLeader();
    if (this.successor && (writes || call?.metadata.get('requires-leader')[0] === 'true'))
      return this.faults.namesLeader ? notLeader(this.successor.publicPort) : noLeader();
    return call && this.rolesOf(call).length === 0 ? unauthenticated() : undefined;
  }

  rolesOf(call: Call): Roles {
    return this.accounts.authenticate(call.metadata.get('authorization')[0]) ?? [];
  }
}
