// Loads the handover, lot or refusal that a case is about (its "matter"), with the parties and people involved.
import { charter, CHARTER_STREAM, type LoadNow, type PartyId } from '#community';
import { attemptStream, borrowerOf, lotFold, lotStream, type AnyLotEvent, type AttemptEvent } from '#custody';
import { defined, type Fold } from '#kernel';
import type { SubjectKind } from './case.events.ts';

/** Identifies a subject by one of: `lot` alone, `lot` with `transfer`, or `refusal` alone. */
export interface NamedSubject {
  readonly lot?: string | undefined;
  readonly transfer?: string | undefined;
  readonly refusal?: string | undefined;
}

export interface Matter {
  readonly about: SubjectKind;
  readonly subject: string;
  readonly lot?: string;
  readonly material: string;
  /** The parties that may open a case. */
  readonly entitled: readonly PartyId[];
  /**
   * The parties to the case: those in `entitled`, plus the community if there would otherwise be nobody to answer the
   * complaint.
   */
  readonly parties: readonly PartyId[];
  readonly acted: readonly string[];
  /** The log position of the lot's latest event. Set only for a case about a lot. */
  readonly changedAt?: number;
}

type Facts = Omit<Matter, 'parties'>;

const appendUnique = (list: readonly string[], one: string) => (list.includes(one) ? list : [...list, one]);

/**
 * The id of the transfer that a lot event belongs to, if any. This covers an offer, its confirmation, its acceptance or
 * refusal, and later explanations or corrections of its weight.
 */
function transferIdOf({ data }: AnyLotEvent): string | undefined {
  if ('transfer' in data) return data.transfer;
  return 'reweighed' in data ? data.reweighed?.transfer : undefined;
}

const handoversFold: Fold<AnyLotEvent, Readonly<Record<string, Facts>>> = {
  name: 'handover-matters',
  initial: {},
  evolve(known, event) {
    if (event.type === 'CustodyOffered') {
      const { transfer: subject, lot, material, from, owner, to } = event.data;
      const entitled = [...new Set([from, owner, to])];
      return { ...known, [subject]: { about: 'handover', subject, lot, material, entitled, acted: [event.actor] } };
    }
    const one = known[transferIdOf(event) ?? ''];
    return one ? { ...known, [one.subject]: { ...one, acted: appendUnique(one.acted, event.actor) } } : known;
  },
};

const lotActorsFold: Fold<AnyLotEvent, Pick<Matter, 'acted' | 'changedAt'>> = {
  name: 'acts-on-lot',
  initial: { acted: [] },
  evolve: ({ acted }, { actor, position }) => ({ acted: appendUnique(acted, actor), changedAt: position }),
};

const refusalFold: Fold<AttemptEvent, Facts | null> = {
  name: 'refusal-matter',
  initial: null,
  evolve(known, { type, data }) {
    if (type !== 'SiphonAttempted' && type !== 'OfferDenied') return known;
    const { attempt: subject, lot, material, actor } = data;
    const refused = type === 'OfferDenied' ? data.from : data.party;
    return { about: 'refusal', subject, ...defined({ lot }), material, entitled: [refused], acted: [actor] };
  },
};

function loadSubjectFacts({ lot, transfer, refusal }: NamedSubject, load: LoadNow): Facts | undefined {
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

export function loadCaseMatter(named: NamedSubject, load: LoadNow): Matter | undefined {
  const facts = loadSubjectFacts(named, load);
  const ours = load(charter, CHARTER_STREAM);
  if (!facts || ours.status === 'absent') return undefined;
  const { entitled } = facts;
  return { ...facts, parties: entitled.length > 1 ? entitled : appendUnique(entitled, ours.community) };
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
