// Creates the visit for a request: works out who is viewing, and at which moment.
import { Injectable, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { communityView, PUBLIC, SELF } from '#community';
import { NameIndex } from '#community/directory/name-index.service.ts';
import {
  callerOf,
  createPositionTimeLookup,
  EvidenceLimit,
  LocalIssuer,
  LogReader,
  OWN_VIEW_PREFIX,
  parseReading,
  Post,
  type Reading,
  Secrets,
  ServiceClock,
  submittedFieldsOf,
  ViewKeeping,
  Views,
} from '#http';
import { msOf, type Instant, type Viewer, type Rejection } from '#kernel';
import { noticesView } from '#personal/notices';
import { PRESENT, unlessLagging } from '#runtime';
import { Overtaken } from './overtaken.ts';
import { parseLocalTime } from './formats.ts';
import { Visit, type VisitFacts } from './visit.ts';

/** The caller as identified by the access guard, or an anonymous visitor if the guard never ran. */
function viewerOfRequest(request: FastifyRequest): { readonly viewer: Viewer; readonly signIn?: string | undefined } {
  try {
    const { viewer, signIn } = callerOf(request);
    return { viewer, signIn };
  } catch {
    return { viewer: PUBLIC };
  }
}

@Injectable()
export class Visits implements OnApplicationBootstrap, OnModuleDestroy {
  constructor(
    private readonly views: Views,
    private readonly keeping: ViewKeeping,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly secrets: Secrets,
    private readonly evidenceLimit: EvidenceLimit,
    private readonly overtaken: Overtaken,
    private readonly issuer: LocalIssuer,
    private readonly names: NameIndex,
    private readonly post: Post,
  ) {}

  /**
   * Starts decrypting the members' names at boot, because that takes a while in a large community. If it fails, the
   * first search for a name tries again.
   */
  onApplicationBootstrap(): void {
    void this.views
      .read(communityView)
      .then((community) => this.names.catchUp(community))
      .catch(() => undefined);
  }

  onModuleDestroy(): void {
    this.names.close();
  }

  /**
   * Creates the visit for a page request.
   * @param refused the rejection of the form that this request submitted
   * @throws Rejection InvalidAsOf, InstantInFuture
   */
  async begin(request: FastifyRequest, refused?: Rejection): Promise<Visit> {
    const reading: Reading = request.method === 'POST' ? {} : parseReading(request);
    const present = await this.views.read(
      communityView,
      reading.waitFor === undefined ? PRESENT : { waitFor: reading.waitFor },
    );
    const chosen =
      reading.asOf === undefined
        ? this.requestedMoment(request, present.tables.community.get(SELF)?.timeZone)
        : reading.time;
    const asOf = reading.asOf ?? (chosen === undefined ? undefined : this.log.positionAt(chosen));
    const { position, tables: people } =
      asOf === undefined ? present : await this.views.read(communityView, { asOf, waitFor: asOf });
    const isPast = asOf !== undefined;
    const facts = {
      request,
      position,
      people,
      peopleToday: present.tables,
      isPast,
      isTimeChosen: chosen !== undefined,
      now: isPast ? (chosen ?? createPositionTimeLookup(this.log)(position)) : this.clock.now(),
    };
    const visit = await this.createVisit({ ...facts, refused: undefined });
    if (!refused) return visit;
    const typed = new Map(submittedFieldsOf(request));
    const overtakenBy = await unlessLagging(this.overtaken.describe(visit, refused));
    return this.createVisit({ ...facts, refused: { rejection: refused, typed, overtakenBy } });
  }

  /** Like `begin`, but falls back to a visit that knows only the reader. For pages that must open during a rebuild. */
  async beginEvenWithoutViews(request: FastifyRequest, rejection?: Rejection): Promise<Visit> {
    const visit = await unlessLagging(this.begin(request, rejection));
    if (visit) return visit;
    const refused = rejection && { rejection, typed: new Map(submittedFieldsOf(request)) };
    const { position } = this.log.head();
    return this.createVisit({ request, position, people: undefined, isPast: false, now: this.clock.now(), refused });
  }

  /** How far the rebuild after an upgrade has come, from 0 to 1. Undefined if there is none. */
  rebuildProgress(): number | undefined {
    const shares = this.keeping
      .status()
      .filter(({ name, state }) => state === 'building' && !name.startsWith(OWN_VIEW_PREFIX))
      .map(({ progress }) => (progress ? progress.position / progress.head : 0));
    return shares.length > 0 ? Math.min(...shares) : undefined;
  }

  /** Creates a visit for a JSON route, at the position and time that the route is reading. */
  async beginForApiRoute(request: FastifyRequest, position: number, now: Instant): Promise<Visit> {
    const { tables: people } = await this.views.read(communityView, { asOf: position, waitFor: position });
    const { tables: peopleToday } = await this.views.read(communityView, { waitFor: position });
    const facts = { request, position, people, peopleToday, isPast: false, now: msOf(now) };
    return this.createVisit({ ...facts, refused: undefined });
  }

  private async createVisit(
    facts: Omit<
      VisitFacts,
      | 'viewer'
      | 'language'
      | 'hasOwnSignIns'
      | 'sendsEmail'
      | 'evidenceLimit'
      | 'open'
      | 'names'
      | 'positionAt'
      | 'read'
    >,
  ): Promise<Visit> {
    const { viewer, signIn } = viewerOfRequest(facts.request);
    if (facts.people) await this.names.catchUpIfQuick({ position: facts.position, tables: facts.people });
    const contact =
      viewer.person === undefined
        ? undefined
        : (await unlessLagging(this.views.read(noticesView)))?.tables.contact.get(viewer.person);
    return new Visit({
      ...facts,
      viewer,
      signIn,
      language: contact?.language ?? null,
      hasOwnSignIns: this.issuer.enabled,
      sendsEmail: this.post.means !== 'file',
      evidenceLimit: this.evidenceLimit.bytes,
      open: (sealed) => this.secrets.open(sealed),
      names: this.names,
      positionAt: (time) => this.log.positionAt(time),
      read: async (view, at) =>
        (await this.views.read(view, at === 'present' ? PRESENT : { asOf: at, waitFor: at })).tables,
    });
  }

  /**
   * Parses the `at` query parameter, which is a local time in the community's time zone, into milliseconds since the
   * epoch. A future time is ignored.
   */
  private requestedMoment(request: FastifyRequest, timeZone = 'UTC'): number | undefined {
    const { at } = request.query as { readonly at?: string };
    const moment = at === undefined ? undefined : parseLocalTime(at, timeZone);
    return moment === undefined || moment >= this.clock.now() ? undefined : moment;
  }

  /** Waits until the views that every page reads have caught up with a command. */
  async waitForViews({ position }: { readonly position: number }): Promise<void> {
    await Promise.all([
      this.views.read(communityView, { waitFor: position }),
      this.views.read(noticesView, { waitFor: position }),
    ]);
  }
}
