// Where the service is reached: the base of its links, and the address that the command line looks up.
import type { AddressInfo } from 'node:net';
import { Server as TlsServer } from 'node:tls';
import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { PublicUrl } from '#http';
import { recordServiceAddress } from '../service-address.ts';
import { AppServer } from './app-server.ts';
import { Settings } from './settings.ts';

/** A wildcard address cannot be used in links. */
const WILDCARDS: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '::': 'localhost' };

@Injectable()
export class Site implements PublicUrl, OnModuleInit {
  /** A host may listen on a Unix socket, or not at all. */
  private listeningUrl = 'http://localhost';

  constructor(
    private readonly settings: Settings,
    private readonly server: AppServer,
  ) {}

  get url(): string {
    return this.settings.config.publicUrl ?? this.listeningUrl;
  }

  onModuleInit(): void {
    const { server } = this.server.fastify;
    server.prependListener('listening', () => {
      const address = server.address();
      if (address && typeof address === 'object') this.announce(address, server instanceof TlsServer);
    });
  }

  private announce({ address, port, family }: AddressInfo, isHttps: boolean): void {
    const { config, logger } = this.settings;
    const name = WILDCARDS[address] ?? (family === 'IPv6' ? `[${address}]` : address);
    this.listeningUrl = `${isHttps ? 'https' : 'http'}://${name}:${port}`;
    try {
      recordServiceAddress(config.data, { host: address, port, isHttps, publicUrl: config.publicUrl });
    } catch (error) {
      logger.warn({ err: error }, 'the address cannot be recorded, so commands need --port');
    }
  }
}
