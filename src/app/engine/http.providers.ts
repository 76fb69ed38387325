// Provides what the HTTP layer asks for: who callers are, limits, the feed, and the settings of the routes.
import { ModuleRef } from '@nestjs/core';
import { Standing } from '#community/people/standing.service.ts';
import {
  ApiDocument,
  EvidenceLimit,
  Feed,
  FeedReaders,
  listApiRoutes,
  Metrics,
  OpenIdIssuer,
  provide,
  RateLimit,
  Readiness,
  RouteSettings,
  TokenVerifier,
} from '#engine/http/opening';
import { isKeptToMembers, isVoterOrSubject } from '#governance';
import { ApiReference, CallerStanding, ClockGate, ExampleCast, LocalIssuer, PracticeCopy, PublicUrl } from '#http';
import { Outbound } from '#outbound';
import { catalogue } from '#registry.ts';
import { ObligationsRunner } from '#runtime';
import { ALARM_ROUTES } from '../clock/alarm-work.ts';
import { ClockKeeper } from '../clock/clock-keeper.ts';
import { createIssuers, Issuers } from '../issuers.ts';
import { SendingParts } from '../mail-runner.ts';
import { OutageWatch } from '../outage-watch.ts';
import { ServiceReadiness } from '../service-readiness.ts';
import { toApiSources } from './api-sources.ts';
import { readCommunityStatus, readCommunityTimeZone } from './charter-facts.ts';
import { Engine } from './engine.ts';
import { Settings } from './settings.ts';
import { Site } from './site.ts';
import { Startup } from './startup.ts';

const createRouteSettings = (
  { config, logger, log, clock, executor }: SendingParts,
  { example }: Settings,
  engine: Engine,
  { hints }: ApiReference,
  staleness: OutageWatch,
  metrics: Metrics,
  startup: Startup,
  clockGate: ClockGate,
): RouteSettings => ({
  bodyLimit: config.bodyLimit,
  allowOrigins: config.allowOrigins,
  playerKey: example?.playing?.playerKey,
  hints: () => hints[readCommunityStatus(executor)] ?? {},
  logger,
  timeline: {
    positionAt: (time) => log.positionAt(time),
    now: () => clock.now(),
    timeZone: () => readCommunityTimeZone(executor),
  },
  staleness,
  clockGate,
  heldUntil: engine.restoreRecorded,
  onProblem: (name) => metrics.countRejection(name),
  onFailedStart: startup.abort,
});

function createReadiness(
  parts: SendingParts,
  { example }: Settings,
  obligations: ObligationsRunner,
  clockKeeper: ClockKeeper,
) {
  const readiness = new ServiceReadiness({ ...parts, obligations, clockKeeper, maxLag: parts.config.maxLag });
  readiness.isPlaying = example?.playing !== undefined;
  return readiness;
}

export const httpProviders = [
  provide(
    RouteSettings,
    [SendingParts, Settings, Engine, ApiReference, OutageWatch, Metrics, Startup, ClockGate],
    createRouteSettings,
  ),
  provide(
    ClockGate,
    [SendingParts],
    ({ clockWatch, executor }) => new ClockGate(clockWatch, ALARM_ROUTES, () => readCommunityTimeZone(executor)),
  ),
  provide(PublicUrl, [Site], (site) => site),
  provide(
    Standing,
    [SendingParts],
    ({ log, executor, clock }) =>
      new Standing(log, executor.folds, clock, { isInvolved: isVoterOrSubject, isKeptToMembers }),
  ),
  provide(CallerStanding, [Standing], (standing) => standing),
  provide(Issuers, [SendingParts], createIssuers),
  provide(TokenVerifier, [Issuers], ({ tokens }) => tokens),
  provide(LocalIssuer, [Issuers], ({ localIssuer }) => localIssuer),
  provide(OpenIdIssuer, [Issuers], ({ openIdIssuer }) => openIdIssuer),
  provide(
    Feed,
    [SendingParts],
    ({ log, executor, logger }) =>
      new Feed(log, catalogue, executor.folds, (err) => logger.error({ err }, 'the feed lost its subscription')),
  ),
  provide(FeedReaders, [OutageWatch], (outages) => new FeedReaders(outages)),
  provide(ServiceReadiness, [SendingParts, Settings, ObligationsRunner, ClockKeeper], createReadiness),
  provide(Readiness, [ServiceReadiness], (readiness) => readiness),
  provide(
    ApiDocument,
    [ModuleRef, ApiReference],
    (app, reference) => new ApiDocument(() => toApiSources(listApiRoutes(app), reference)),
  ),
  provide(RateLimit, [Settings], ({ config }) => new RateLimit(config.rateLimit)),
  provide(EvidenceLimit, [Settings], ({ config }) => new EvidenceLimit(config.evidenceLimit)),
  provide(
    Outbound,
    [Settings],
    ({ config, example }) =>
      new Outbound({
        permitted: config.privateNeighbours ?? [],
        contactsNobody: example !== undefined || config.isPractice,
      }),
  ),
  provide(ExampleCast, [Settings], ({ example }) => example),
  provide(PracticeCopy, [Settings], ({ config: { isPractice } }) => isPractice && { isPractice }),
];
