// Loads the handover, lot or refusal that a case is about (its "matter"), with the parties and people involved.
import type { LoadNow } from '#community';
import { attemptStream, borrowerOf, lotFold, lotStream, isLate, type AnyLotEvent, type AttemptEvent } from '#custody';
import { defined, instantOf, type Fold, type Instant, type Recorded } from '#kernel';
import type { SubjectKind } from './case.events.ts';
import { stakesInHandover, type Stakes } from './sides.ts';

/** Identifies a subject by one of: `lot` alone, `lot` with `transfer`, or `refusal` alone. */
export interface NamedSubject {
  readonly lot?: string | undefined;
  readonly transfer?: string | undefined;
  readonly refusal?: string | undefined;
}

export interface Matter extends Stakes {
  readonly about: SubjectKind;
  readonly subject: string;
  readonly lot?: string;
  readonly material: string;
  readonly acted: readonly string[];
  /** The log position of the refusal, of the handover's acceptance or else its offer, or of the lot's latest event. */
  readonly happenedAt: number;
  /** When a handover really took place, if it was recorded late. */
  readonly occurredAt?: Instant | undefined;
}

const appendUnique = (list: readonly string[], one: string) => (list.includes(one) ? list : [...list, one]);

/**
 * The id of the transfer that a lot event belongs to, if any. This covers an offer, its confirmation, its acceptance or
 * refusal, and later explanations or corrections of its weight.
 */
function transferIdOf({ data }: AnyLotEvent): string | undefined {
  if ('transfer' in data) return data.transfer;
  return 'reweighed' in data ? data.reweighed?.transfer : undefined;
}

const momentOf = ({
  position,
  time,
  data: { occurredAt },
}: Recorded<Extract<AnyLotEvent, { type: 'CustodyOffered' | 'OfferAccepted' }>>) => ({
  happenedAt: position,
  occurredAt: occurredAt !== undefined && isLate(occurredAt, instantOf(time)) ? occurredAt : undefined,
});

const handoversFold: Fold<AnyLotEvent, Readonly<Record<string, Matter>>> = {
  name: 'handover-matters',
  initial: {},
  evolve(known, event) {
    if (event.type === 'CustodyOffered') {
      const { transfer: subject, lot, material } = event.data;
      const terms = { subject, lot, material, ...stakesInHandover(event.data), ...momentOf(event) };
      return { ...known, [subject]: { about: 'handover', ...terms, acted: [event.actor] } };
    }
    const one = known[transferIdOf(event) ?? ''];
    if (!one) return known;
    const moment = event.type === 'OfferAccepted' && momentOf(event);
    return { ...known, [one.subject]: { ...one, ...moment, acted: appendUnique(one.acted, event.actor) } };
  },
};

const lotActorsFold: Fold<AnyLotEvent, Pick<Matter, 'acted' | 'happenedAt'>> = {
  name: 'acts-on-lot',
  initial: { acted: [], happenedAt: 0 },
  evolve: ({ acted }, { actor, position }) => ({ acted: appendUnique(acted, actor), happenedAt: position }),
};

const refusalFold: Fold<AttemptEvent, Matter | null> = {
  name: 'refusal-matter',
  initial: null,
  evolve(known, { type, data, position: happenedAt }) {
    if (type !== 'SiphonAttempted' && type !== 'OfferDenied') return known;
    const { attempt: subject, lot, material, actor } = data;
    const refused = type === 'OfferDenied' ? data.from : data.party;
    return {
      about: 'refusal',
      subject,
      ...defined({ lot }),
      material,
      entitled: [refused],
      acted: [actor],
      happenedAt,
    };
  },
};

export function loadCaseMatter({ lot, transfer, refusal }: NamedSubject, load: LoadNow): Matter | undefined {
  if (refusal !== undefined && (lot ?? transfer) !== undefined) return undefined;
  if (refusal !== undefined) return load(refusalFold, attemptStream(refusal)) ?? undefined;
  if (lot === undefined) return undefined;
  if (transfer !== undefined) {
    // An offer of part of a lot also appears in the parent lot's stream, so check which lot it belongs to.
    const handover = load(handoversFold, lotStream(lot))[transfer];
    return handover?.lot === lot ? handover : undefined;
  }
  const held = load(lotFold, lotStream(lot));
  if (held.status === 'absent') return undefined;
  const { material, owner, custodian, loan } = held;
  const entitled = [...new Set([owner, custodian, ...(loan ? [loan.lender, borrowerOf(held)] : [])])];
  return { about: 'lot', subject: lot, lot, material, entitled, ...load(lotActorsFold, lotStream(lot)) };
}

/** Converts a case's subject to the ids that `loadCaseMatter` takes. */
export const toNamedSubject = (of: {
  readonly about: string;
  readonly subject: string;
  readonly lot?: string | null;
}): NamedSubject =>
  of.about === 'refusal'
    ? { refusal: of.subject }
    : { lot: of.lot ?? undefined, transfer: of.about === 'handover' ? of.subject : undefined };
