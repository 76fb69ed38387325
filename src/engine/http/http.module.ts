// The global Nest module: the HTTP layer's own routes, and the services that any controller can inject.
import type { OwnProjections } from '#engine/runtime/views';
import { Module, type DynamicModule, type Provider } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { CqrsModule } from '@nestjs/cqrs';
import type { EventLog } from '#event-log';
import { Outbound } from '#outbound';
import {
  CommandExecutor,
  PublishedFiles,
  type Blobs as BlobsPort,
  type Secrets as SecretsPort,
  type Views as ViewsPort,
} from '#runtime';
import { ApiDocument } from './openapi/api-document.ts';
import { BrowserSessions } from './auth/browser-sessions.ts';
import { ClockController, ClockDial } from './operations/clock.controller.ts';
import { Commands } from './commands/commands.ts';
import { PendingSignIns } from './auth/pending-sign-ins.ts';
import { EventCatalogue } from '#kernel';
import { EventsController } from './feed/events.controller.ts';
import { Feed } from './feed/feed.ts';
import { FeedReaders } from './feed/feed-readers.ts';
import { AccessGuard } from './auth/guard.ts';
import { HourlyLimits } from './auth/hourly-limits.ts';
import { LocalIssuer } from './auth/local-issuer.ts';
import { Metrics } from './operations/metrics.ts';
import { OpenIdIssuer } from './auth/openid-issuer.ts';
import { createProjectionController } from './operations/projection.controller.ts';
import {
  Backups,
  Blobs,
  EvidenceLimit,
  ExampleCast,
  Inquiries,
  LogReader,
  Obligations,
  Post,
  PracticeCopy,
  PublicUrl,
  Secrets,
  ServiceClock,
  Views,
  ClockConfirmation,
} from './ports.ts';
import { RateLimit } from './auth/rate-limit.ts';
import { Readiness } from './operations/readiness.ts';
import { UploadQueue } from './requests/upload-queue.ts';
import { Downloads } from './responses/downloads.ts';
import { CallerStanding } from './auth/standing.ts';
import { StatusController } from './operations/status.controller.ts';
import { TokenVerifier } from './auth/tokens.ts';
import { ViewKeeping, ViewsController } from './operations/views.controller.ts';

export interface EdgeParts {
  readonly log: EventLog;
  readonly clock: ServiceClock;
  readonly executor: CommandExecutor;
  readonly views: ViewsPort;
  readonly inquiries: Inquiries;
  readonly obligations: Obligations;
  readonly secrets: SecretsPort;
  readonly blobs: BlobsPort;
  readonly published: PublishedFiles;
  readonly standing: CallerStanding;
  readonly tokens: TokenVerifier;
  readonly localIssuer: LocalIssuer;
  /** Set if people sign in to pages through an OpenID Connect provider. */
  readonly openIdIssuer?: OpenIdIssuer | undefined;
  readonly feed: Feed;
  readonly readers: FeedReaders;
  readonly metrics: Metrics;
  readonly readiness: Readiness;
  readonly document: ApiDocument;
  readonly limit: RateLimit;
  readonly evidenceLimit: EvidenceLimit;
  readonly publicUrl: PublicUrl;
  readonly post: Post;
  readonly outbound: Outbound;
  readonly backups?: Backups | undefined;
  readonly clockKeeper?: ClockConfirmation | undefined;
  /** Reports on the views and rebuilds them. */
  readonly viewKeeping?: ViewKeeping;
  readonly projections?: Pick<OwnProjections, 'running'>;
  /** Moves the clock. Set only if the clock is simulated. */
  readonly dial?: ClockDial;
  /** The people that visitors can sign in as. Set only in the example. */
  readonly example?: ExampleCast;
  readonly practice?: PracticeCopy;
}

const providersOf = (parts: EdgeParts): Provider[] => [
  { provide: CommandExecutor, useValue: parts.executor },
  { provide: Views, useValue: parts.views },
  { provide: Inquiries, useValue: parts.inquiries },
  { provide: Obligations, useValue: parts.obligations },
  { provide: Secrets, useValue: parts.secrets },
  { provide: Blobs, useValue: parts.blobs },
  { provide: PublishedFiles, useValue: parts.published },
  { provide: LogReader, useValue: parts.log },
  { provide: ServiceClock, useValue: parts.clock },
  { provide: CallerStanding, useValue: parts.standing },
  { provide: TokenVerifier, useValue: parts.tokens },
  { provide: BrowserSessions, useValue: new BrowserSessions(parts.secrets, parts.standing, parts.clock) },
  { provide: PendingSignIns, useValue: new PendingSignIns(parts.secrets) },
  { provide: LocalIssuer, useValue: parts.localIssuer },
  { provide: EventCatalogue, useValue: parts.feed.catalogue },
  { provide: Feed, useValue: parts.feed },
  { provide: FeedReaders, useValue: parts.readers },
  { provide: Metrics, useValue: parts.metrics },
  { provide: Readiness, useValue: parts.readiness },
  { provide: ApiDocument, useValue: parts.document },
  { provide: RateLimit, useValue: parts.limit },
  { provide: EvidenceLimit, useValue: parts.evidenceLimit },
  { provide: PublicUrl, useValue: parts.publicUrl },
  { provide: Post, useValue: parts.post },
  { provide: Outbound, useValue: parts.outbound },
  ...(parts.viewKeeping ? [{ provide: ViewKeeping, useValue: parts.viewKeeping }] : []),
  ...(parts.backups ? [{ provide: Backups, useValue: parts.backups }] : []),
  ...(parts.clockKeeper ? [{ provide: ClockConfirmation, useValue: parts.clockKeeper }] : []),
  ...(parts.dial ? [{ provide: ClockDial, useValue: parts.dial }] : []),
  ...(parts.example ? [{ provide: ExampleCast, useValue: parts.example }] : []),
  ...(parts.practice ? [{ provide: PracticeCopy, useValue: parts.practice }] : []),
  ...(parts.openIdIssuer ? [{ provide: OpenIdIssuer, useValue: parts.openIdIssuer }] : []),
];

@Module({})
export class HttpModule {
  static of(parts: EdgeParts): DynamicModule {
    return {
      module: HttpModule,
      global: true,
      imports: [CqrsModule.forRoot()],
      controllers: [
        EventsController,
        StatusController,
        ...(parts.viewKeeping ? [ViewsController] : []),
        ...(parts.dial ? [ClockController] : []),
        ...(parts.projections?.running.map(createProjectionController) ?? []),
      ],
      providers: [
        ...providersOf(parts),
        Commands,
        HourlyLimits,
        UploadQueue,
        Downloads,
        AccessGuard,
        { provide: APP_GUARD, useExisting: AccessGuard },
      ],
      exports: [
        ApiDocument,
        AccessGuard,
        BrowserSessions,
        CommandExecutor,
        Commands,
        PendingSignIns,
        HourlyLimits,
        UploadQueue,
        Downloads,
        EventCatalogue,
        Views,
        Inquiries,
        Obligations,
        Secrets,
        Blobs,
        PublishedFiles,
        LogReader,
        ServiceClock,
        LocalIssuer,
        EvidenceLimit,
        Post,
        Outbound,
        PublicUrl,
        CallerStanding,
        ...(parts.viewKeeping ? [ViewKeeping] : []),
        ...(parts.backups ? [Backups] : []),
        ...(parts.clockKeeper ? [ClockConfirmation] : []),
        ...(parts.dial ? [ClockDial] : []),
        ...(parts.example ? [ExampleCast] : []),
        ...(parts.practice ? [PracticeCopy] : []),
        ...(parts.openIdIssuer ? [OpenIdIssuer] : []),
      ],
    };
  }
}
