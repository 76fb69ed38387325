// Holds a host's `listen` to the rules that the command line checks in its options.
import { Server as TlsServer } from 'node:tls';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { FastifyInstance, FastifyListenOptions } from 'fastify';
import { ConfigError, needsPrivateConnection } from '../config.ts';
import { isLoopback } from '../option-parsers.ts';
import { ServiceReadiness } from '../service-readiness.ts';
import { AppServer } from './app-server.ts';
import { Settings } from './settings.ts';
import { Startup } from './startup.ts';

@Injectable()
export class HostListening implements OnModuleInit {
  constructor(
    private readonly server: AppServer,
    private readonly settings: Settings,
    private readonly readiness: ServiceReadiness,
    private readonly startup: Startup,
  ) {}

  /** Fastify only logs what its `onListen` hook throws, and by then the port is open. */
  onModuleInit(): void {
    if (!this.server.belongsToHost) return;
    const root = this.server.fastify;
    const listenUnchecked: (options: FastifyListenOptions) => Promise<string> = root.listen.bind(root);
    const listen = async (options: FastifyListenOptions): Promise<string> => {
      try {
        const problem = this.findProblem(root, options);
        if (problem) throw new ConfigError([problem]);
        return await listenUnchecked(options);
      } catch (error) {
        // Our threads would keep the process alive, and the log locked.
        await this.startup.abort();
        throw error;
      }
    };
    root.listen = ((options: FastifyListenOptions = {}, done?: (error: unknown, address?: string) => void) =>
      done ? void listen(options).then((address) => done(null, address), done) : listen(options)) as typeof root.listen;
  }

  private findProblem(root: FastifyInstance, options: FastifyListenOptions): string | undefined {
    if (this.readiness.closing) return 'Biolithic has stopped, so this application cannot listen: create a new one';
    const { config } = this.settings;
    const address = 'fd' in options ? 'an inherited socket' : (options.host ?? 'localhost');
    if (options.path !== undefined || isLoopback(address)) return undefined;
    if (config.clock === 'simulated') return `a simulated clock listens on loopback only, not on ${address}`;
    if (config.isPractice) return `a practice copy listens on loopback only, not on ${address}`;
    // Fastify gives its requests `ips` only if it trusts a proxy.
    const isPrivate = root.server instanceof TlsServer || root.hasRequestDecorator('ips');
    if (isPrivate || !needsPrivateConnection(config)) return undefined;
    return `listening on ${address} without HTTPS would expose people's tokens: give FastifyAdapter the option https, or name the proxy that terminates TLS in trustProxy; or, if the network is private, give BiolithicModule allowLocalIssuer`;
  }
}
