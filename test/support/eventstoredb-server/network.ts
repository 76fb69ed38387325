// The network between a client and a node, which a test can cut.
import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';

/** Dropped packets leave every connection waiting, and arrive after all once the network heals. Resets end them. */
type Cut = 'silently' | 'with resets';

export class Network {
  /** The node's own port. */
  target = 0;
  private cut: Cut | undefined;
  private readonly sockets = new Set<Socket>();
  private readonly listener = createServer({ noDelay: true }, (socket) => this.accept(socket));

  static async start(): Promise<Network> {
    const network = new Network();
    await once(network.listener.listen(0, '127.0.0.1'), 'listening');
    return network;
  }

  /** The port at which clients reach the node. */
  get port(): number {
    return (this.listener.address() as AddressInfo).port;
  }

  cutOff(how: Cut): void {
    this.cut = how;
    for (const socket of this.sockets) {
      if (how === 'silently') socket.pause();
      else socket.resetAndDestroy();
    }
  }

  heal(): void {
    this.cut = undefined;
    for (const socket of this.sockets) socket.resume();
  }

  async close(): Promise<void> {
    const closed = once(this.listener.close(), 'close');
    for (const socket of this.sockets) socket.destroy();
    await closed;
  }

  private accept(client: Socket): void {
    if (this.cut === 'with resets') return void client.on('error', () => {}).resetAndDestroy();
    const node = connect({ port: this.target, host: '127.0.0.1', noDelay: true });
    this.forward(client, node);
    this.forward(node, client);
  }

  private forward(from: Socket, to: Socket): void {
    this.sockets.add(from);
    from.on('data', (bytes) => to.write(bytes));
    from.on('error', () => {});
    from.on('close', () => {
      this.sockets.delete(from);
      to.destroySoon();
    });
    if (this.cut) from.pause();
  }
}
