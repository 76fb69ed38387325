// The fields of the session and agenda forms, and their conversion to commands.
import { IsIn, IsISO8601, IsObject, IsUUID, Matches, ValidateIf } from 'class-validator';
import { toValidatedCommand } from '#http';
import { instantOf, defined } from '#kernel';
import { IsText, Optional, IsLines, nonEmptyLinesOf } from '#validation';
import { parseLocalTime } from '#web/formats.ts';
import { SESSION_KINDS, type SessionKind } from '#governance/sessions/session.events.ts';
import { RHYTHMS, type Rhythm } from '#governance/sessions/series.ts';
import { ConveneSession, MAX_ITEM_LENGTH, MAX_ITEMS, ReviseAgenda } from '#governance/sessions/session.commands.ts';
import { BODIES, type Body } from '#community';

const LOCAL_TIME = /^[12]\d{3}-\d{2}-\d{2}T\d{2}:\d{2}(:\d{2})?$/;

class FilledItems {
  /** The ticked proposals, keyed by ProposalId. */
  @Optional()
  @IsObject()
  readonly proposals?: Readonly<Record<string, boolean>>;

  /** Discussion items, one per line. */
  @Optional()
  @IsLines('agendaItems', MAX_ITEMS, MAX_ITEM_LENGTH)
  readonly items?: string;
}

export class FilledAgenda extends FilledItems {
  @IsUUID()
  readonly session!: string;

  /** The items that it had, keyed by their ids. One without words is taken off. */
  @Optional()
  @IsObject()
  readonly words?: Readonly<Record<string, unknown>>;

  /** The places of those items and of its proposals, keyed by their ids. */
  @Optional()
  @IsObject()
  readonly places?: Readonly<Record<string, unknown>>;
}

export class FilledSession extends FilledItems {
  @IsIn(SESSION_KINDS)
  readonly kind!: SessionKind;

  @IsText(200)
  readonly title!: string;

  /** Local time, such as `2147-09-24T13:00`. If an emergency session has none, it begins as soon as the rules allow. */
  @ValidateIf(({ kind }: FilledSession, value) => kind !== 'emergency' || value !== undefined)
  @IsISO8601({ strict: true })
  @Matches(LOCAL_TIME)
  readonly beginsAt?: string;

  @Optional()
  @IsISO8601({ strict: true })
  @Matches(LOCAL_TIME)
  readonly endsAt?: string;

  @IsText(500)
  readonly place!: string;

  @Optional()
  @IsText(5_000)
  readonly reasons?: string;

  @Optional()
  @IsIn(RHYTHMS)
  readonly repeats?: Rhythm;

  @Optional()
  @IsIn(BODIES)
  readonly body?: Body;

  /** The poll that found the date. */
  @Optional()
  @IsUUID()
  readonly poll?: string;
}

const parseAgenda = ({ proposals = {}, items = '' }: FilledItems) => ({
  proposals: Object.keys(proposals).filter((id) => proposals[id]),
  items: nonEmptyLinesOf(items).map((words) => ({ words })),
});

/** A start time up to an hour ago means "now", because filling in the form takes time. */
const START_GRACE_MS = 3_600_000;

/**
 * Converts the filled form into a command. A start time that has only just passed means that the session begins at
 * once. `now` is in milliseconds.
 */
export function toConveneSession(filled: FilledSession, timeZone: string, now: number): ConveneSession {
  const { kind, title, place, reasons, repeats, beginsAt, endsAt } = filled;
  const at = beginsAt === undefined ? undefined : parseLocalTime(beginsAt, timeZone);
  const end = endsAt === undefined ? undefined : parseLocalTime(endsAt, timeZone);
  const isNow = at === undefined || (at <= now && at > now - START_GRACE_MS);
  return Object.assign(new ConveneSession(), {
    kind,
    title,
    place,
    ...defined({ reasons, repeats }),
    ...(filled.body === 'council' && { council: true }),
    ...(isNow ? {} : { beginsAt: instantOf(at) }),
    ...(end === undefined ? {} : { endsAt: instantOf(end) }),
    ...parseAgenda(filled),
  });
}

/** Of two items that are given one place, the one that was moved there gets it. */
function sortByPlace(ids: readonly string[], places: Readonly<Record<string, unknown>>): string[] {
  const ranked = ids.map((id, index) => {
    const place = Number(places[id]) || index + 1;
    return { id, rank: place + Math.sign(place - index - 1) / 2 };
  });
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ id }) => id);
}

/**
 * Each item has a field of its own, so that a reworded one keeps its id. What is new goes to the end.
 * @throws Rejection MalformedRequest
 */
export function toReviseAgenda({ session, words = {}, places = {}, ...filled }: FilledAgenda): Promise<ReviseAgenda> {
  const kept = Object.entries(words)
    .map(([id, typed]) => ({ id, words: typeof typed === 'string' ? typed.trim() : '' }))
    .filter((item) => item.words !== '');
  const { proposals, items } = parseAgenda(filled);
  const staying = new Set([...proposals, ...kept.map(({ id }) => id)]);
  const order = sortByPlace(Object.keys({ ...places, ...words }), places).filter((id) => staying.has(id));
  return toValidatedCommand(ReviseAgenda, { session, proposals, items: [...kept, ...items], order });
}
