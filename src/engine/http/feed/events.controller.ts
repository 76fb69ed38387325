// Serves the events that a caller may see: live as Server-Sent Events, or in pages of JSON lines.
import { Controller, Get, Req, Res } from '@nestjs/common';
import { Transform, Type } from 'class-transformer';
import { ArrayMaxSize, Equals, IsInt, Matches, Max, MaxLength, Min } from 'class-validator';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { maySee, msOf, type Viewer } from '#kernel';
import { runtimeRejections, nextStep } from '#runtime';
import { Public } from '../auth/access.ts';
import { BROWSER_ISSUER, callerOf, type Caller } from '../auth/caller.ts';
import { Answers, Describes, Rejects, Resumes } from '../openapi/describe.ts';
import { Feed } from './feed.ts';
import { FeedReader, type FeedAccess } from './feed-reader.ts';
import { FeedReaders } from './feed-readers.ts';
import { LogReader, ServiceClock } from '../ports.ts';
import { Listing, parsePosition, Reading } from '../requests/reading.ts';
import { edgeRejections, malformedField } from '../problems/rejections.ts';
import { POSITION_HEADER, UNKNOWN_TYPES_HEADER } from '../responses/responses.ts';
import { CallerStanding, LogDisclosures } from '../auth/standing.ts';
import { waitForLogPosition } from '../requests/waiting.ts';
import { Doc, Optional } from '#validation';

const splitCommaList = ({ value }: { value: unknown }): unknown =>
  typeof value === 'string' ? value.split(',') : value;

const parseTrue = ({ value }: { value: unknown }): unknown => (value === 'true' ? true : value);

class FeedFilter {
  @Doc(
    'Start after this log position. By default `/events` starts at the beginning and `/feed` starts now. ' +
      'On the feed, `Last-Event-ID` takes precedence.',
  )
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(0)
  @Max(Number.MAX_SAFE_INTEGER)
  readonly after?: number;

  @Doc(
    'Only these event types, separated by commas, such as `community.party-registered.v1`. At least one must exist. The header `Biolithic-Unknown-Types` lists any others.',
  )
  @Optional()
  @Transform(splitCommaList)
  @ArrayMaxSize(100)
  @MaxLength(100, { each: true })
  @Matches(/^[a-z][a-z-]*\.[a-z][a-z-]*\.v[1-9][0-9]*$/, {
    each: true,
    message: 'each of $property must be a full name from /docs/events, such as custody.lot-registered.v1',
  })
  readonly types?: readonly string[];
}

class FollowFilter extends FeedFilter {
  @Doc(
    'Set this to receive only log positions, without the events. Without a starting point, the present one comes first.',
  )
  @Optional()
  @Transform(parseTrue)
  @Equals(true)
  readonly positions?: boolean;

  @Doc(
    'Set this to receive only log positions, each that of the latest event that you may see. Other people’s ballots, ' +
      'check-ins and joining do not count. A full hall’s phones follow this, from the position of their page.',
  )
  @Optional()
  @Transform(parseTrue)
  @Equals(true)
  readonly quiet?: boolean;

  @Doc(
    'Set this to also receive messages named `staleness`: one at once, and one whenever the log becomes unavailable or ' +
      'available again. Their data is the time since when events may be missing, or `none`.',
  )
  @Optional()
  @Transform(parseTrue)
  @Equals(true)
  readonly staleness?: boolean;
}

class EventsFilter extends FeedFilter {
  @Doc('The maximum number of events to return. Default: 1000.')
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(10_000)
  readonly limit?: number;
}

/** Schema of an event of any type. */
export const PUBLISHED_EVENT = {
  type: 'object',
  properties: {
    position: { type: 'integer', minimum: 1, description: 'The event’s position in the log.' },
    type: {
      type: 'string',
      description:
        'The event’s type, such as `community.party-registered.v1`. All types are listed at `/docs/events`, and in the schema `EventType`.',
    },
    stream: { type: 'string', description: 'The stream the event belongs to.' },
    revision: { type: 'integer', minimum: 0, description: 'The event’s number within its stream, counting from 0.' },
    time: { type: 'string', format: 'date-time', description: 'When the event was recorded.' },
    actor: { type: 'string', description: 'Who acted: a person’s id, or the service or its operator.' },
    onBehalfOf: { type: 'string', description: 'Id of the party they acted for, if any.' },
    commandId: { type: 'string', format: 'uuid', description: 'Id of the command that caused the event.' },
    data: { type: 'object', description: 'The event’s contents. Personal text is encrypted.' },
  },
  required: ['position', 'type', 'stream', 'revision', 'time', 'actor', 'commandId', 'data'],
};

/** The union of all event types, which openapi/api-events.ts registers. */
export const FEED_EVENT = { $ref: '#/components/schemas/FeedEvent' };

/** The most log positions to scan for one page of `GET /events`. */
const MAX_SCANNED = 50_000;
const MAX_BYTES = 4 * 1024 * 1024;
const DEFAULT_EVENTS = 1_000;
const PAGE = 1_024;

@Controller()
export class EventsController {
  constructor(
    private readonly feed: Feed,
    private readonly readers: FeedReaders,
    private readonly log: LogReader,
    private readonly standing: CallerStanding,
    private readonly clock: ServiceClock,
    private readonly disclosures: LogDisclosures,
  ) {}

  @Get('feed')
  @Public()
  @Resumes()
  @Describes(
    'Follow the live feed',
    'Streams the events you may see as Server-Sent Events. The `data` of each message is a `FeedEvent` as JSON, and its ' +
      'id is the log position: reconnect with `Last-Event-ID` to resume. ' +
      'Messages are named after the event’s type, so `onmessage` gets nothing: call `addEventListener(type, …)` for each ' +
      'type that you want. Only with `positions=true` or `quiet=true` are they unnamed. ' +
      'A browser’s `EventSource` cannot send a token. On this service’s own origin it sends the sign-in cookie instead. ' +
      'To use a token, read the stream with `fetch` and an `Authorization` header.',
  )
  @Answers(FEED_EVENT, 'one', { mediaType: 'text/event-stream' })
  @Rejects('InvalidLastEventId', 'PositionBeyondHead', 'TooManyListeners')
  async follow(
    @Listing(FollowFilter) { after, types, quiet = false, positions = quiet, staleness = false }: FollowFilter,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    this.checkTypes(types, reply);
    const caller = callerOf(request);
    // A positions-only feed starts by sending the current position. A web page that reconnects can then tell whether it
    // has missed anything.
    const start = positions ? Math.max(this.feed.position - 1, 0) : this.feed.position;
    const from = parseLastEventId(request) ?? after ?? start;
    const head = this.log.head().position;
    if (from > head) throw runtimeRejections.PositionBeyondHead({ position: from, head });
    const recordedOn = seesConfidentialEvents(caller.viewer) && !positions ? this.disclosures.today() : undefined;
    if (recordedOn !== undefined) await this.disclosures.record(caller.viewer, 'log');
    const who = caller.identity?.person;
    this.readers.assertBelowConnectionLimits(who, request.ip);
    reply.hijack();
    reply.raw.writeHead(200, {
      ...(reply.getHeaders() as Record<string, string>),
      'content-type': 'text/event-stream; charset=utf-8',
      'cache-control': 'no-store',
      'x-accel-buffering': 'no',
      [POSITION_HEADER]: String(head),
    });
    if (request.method === 'HEAD') return void reply.raw.end();
    this.readers.add(
      who,
      request.ip,
      (onEnd) =>
        new FeedReader(this.feed, reply.raw, {
          after: from,
          types: types && new Set(types),
          positions,
          staleness,
          quiet: quiet ? { person: who } : undefined,
          sight: () => (positions && !quiet ? NO_EVENTS : this.computeFeedAccess(caller, recordedOn)),
          isEntitled: () => this.isStillValid(caller),
          onEnd,
        }),
    );
  }

  @Get('events')
  @Public()
  @Describes(
    'Export the events in the log',
    'The events you may see, in log order, as JSON Lines with one `FeedEvent` on each line. ' +
      'A `Link` header with rel="next" points to the next page. To go on live, pass the last position to `/feed` as ' +
      '`after`. Its messages are named after the event’s type, so listen with `addEventListener`, not `onmessage`.',
  )
  @Answers(FEED_EVENT, 'one', { mediaType: 'application/jsonl' })
  @Rejects('PositionBeyondHead')
  async export(
    @Reading() { asOf, waitFor }: Reading,
    @Listing(EventsFilter) { after = 0, types, limit = DEFAULT_EVENTS }: EventsFilter,
    @Req() request: FastifyRequest,
    @Res() reply: FastifyReply,
  ): Promise<void> {
    this.checkTypes(types, reply);
    await waitForLogPosition(this.log, Math.max(after, asOf ?? 0, waitFor ?? 0));
    const end = asOf ?? this.log.head().position;
    const caller = callerOf(request);
    const sight = this.computeFeedAccess(caller);
    const outOfOffice = { ...caller.viewer, roles: [] };
    let inConfidence = false;
    const wanted = types && new Set(types);
    // Reading `limit` events is enough unless some are filtered out, so start with that and double it.
    let page = Math.min(PAGE, limit);
    let text = '';
    let lines = 0;
    let cursor = after;
    while (cursor < end && lines < limit && text.length < MAX_BYTES && cursor - after < MAX_SCANNED) {
      const events = this.log.readAll(cursor, Math.min(page, end - cursor), 'proven');
      for (const { position, type, audience, jsonFor } of this.feed.toFeedEntries(events)) {
        if (wanted && !wanted.has(type)) continue;
        const readers = audience();
        if (!sight.maySee(readers)) continue;
        inConfidence ||= !maySee(outOfOffice, readers);
        text += `${jsonFor(sight.viewer)}\n`;
        lines += 1;
        if (lines === limit) {
          cursor = position;
          break;
        }
      }
      if (lines < limit) cursor = events.at(-1)?.position ?? end;
      page = Math.min(PAGE, page * 2);
      await nextStep();
    }
    if (inConfidence) await this.disclosures.record(caller.viewer, 'log');
    if (cursor < end) reply.header('link', `</events?${buildNextPageQuery(request.query, cursor, asOf)}>; rel="next"`);
    void reply
      .header('content-type', 'application/jsonl; charset=utf-8')
      .header('cache-control', 'private, no-cache')
      .header('vary', 'authorization')
      .header('etag', `"${end}"`)
      .header(POSITION_HEADER, String(end))
      .send(text);
  }

  /** Some names may be a later release's. @throws Rejection MalformedRequest if none exists */
  private checkTypes(types: readonly string[] | undefined, reply: FastifyReply): void {
    const { catalogue } = this.feed;
    const unknown = types?.filter((name) => catalogue.findPublished(name) === undefined) ?? [];
    if (unknown.length === types?.length)
      throw malformedField('types', unknown.map((name) => catalogue.explainUnpublished(name)).join('; '));
    if (unknown.length > 0) void reply.header(UNKNOWN_TYPES_HEADER, unknown.join(', '));
  }

  /** False once the token or sign-in has expired, ended or been locked, or its person was erased or given another identity. */
  private isStillValid({ identity }: Caller): boolean {
    if (identity === undefined) return true;
    const { person, issuer, subject, expiresAt, isUnlocked } = identity;
    if (expiresAt <= this.clock.now() || this.standing.personBehind(identity) !== person) return false;
    return issuer === BROWSER_ISSUER
      ? this.standing.devicesOf(person).some(({ signIn, shared }) => signIn === subject && (isUnlocked?.() ?? !shared))
      : !this.standing.isEndedToken(identity);
  }

  /**
   * Works out what the caller may see on the feed right now.
   * @param recordedOn the day for which the log records their access to confidential events
   */
  private computeFeedAccess({ identity }: Caller, recordedOn?: string): FeedAccess {
    const viewer = this.standing.viewerOf(identity && this.standing.personBehind(identity));
    const until = viewer.until === undefined ? Infinity : msOf(viewer.until);
    return {
      viewer,
      maySee: (audience) => maySee(viewer, audience),
      isOnRecord: () => !seesConfidentialEvents(viewer) || this.disclosures.today() === recordedOn,
      isOver: () => this.clock.now() >= until,
    };
  }
}

/** For readers that receive only positions, and no events. */
const NO_EVENTS: FeedAccess = {
  viewer: { linked: false, member: false, roles: [], parties: [] },
  maySee: () => false,
  isOnRecord: () => true,
  isOver: () => false,
};

/** Whether the viewer has a role that can see more on the feed than ordinary members. */
const seesConfidentialEvents = ({ roles }: Viewer): boolean =>
  roles.some((role) => role === 'steward' || role === 'guardian' || role === 'auditor');

function parseLastEventId(request: FastifyRequest): number | undefined {
  const header = request.headers['last-event-id'];
  if (header === undefined || header === '') return undefined;
  const position = parsePosition(header);
  if (position === undefined) throw edgeRejections.InvalidLastEventId();
  return position;
}

function buildNextPageQuery(query: unknown, after: number, asOf: number | undefined): string {
  const { limit, types } = query as Record<string, string | undefined>;
  const next = new URLSearchParams({ after: String(after) });
  if (limit !== undefined) next.set('limit', limit);
  if (types !== undefined) next.set('types', types);
  if (asOf !== undefined) next.set('asOf', String(asOf));
  return next.toString();
}
