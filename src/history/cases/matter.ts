// What a case is about, read from the log: the parties to it, and the people who acted in it.
import { charter, CHARTER_STREAM, type LoadNow, type PartyId } from '#community';
import { attemptStream, lotFold, lotStream, type AnyLotEvent, type AttemptEvent } from '#custody';
import { defined, type Fold } from '#kernel';
import type { SubjectKind } from './case.events.ts';

/** A lot; a lot and one of its transfers; or a refusal. */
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
  /** Those, and the community if there is nobody else to answer. */
  readonly parties: readonly PartyId[];
  readonly acted: readonly string[];
  /** Of a lot: the position of its latest entry. */
  readonly changedAt?: number;
}

type Facts = Omit<Matter, 'parties'>;

const including = (list: readonly string[], one: string) => (list.includes(one) ? list : [...list, one]);

/** Offering, confirming, answering, explaining a difference and correcting the weight all name the transfer. */
function transferIn({ data }: AnyLotEvent): string | undefined {
  if ('transfer' in data) return data.transfer;
  return 'reweighed' in data ? data.reweighed?.transfer : undefined;
}

const handovers: Fold<AnyLotEvent, Readonly<Record<string, Facts>>> = {
  name: 'handover-matters',
  initial: {},
  evolve(known, event) {
    if (event.type === 'CustodyOffered') {
      const { transfer: subject, lot, material, from, owner, to } = event.data;
      const entitled = [...new Set([from, owner, to])];
      return { ...known, [subject]: { about: 'handover', subject, lot, material, entitled, acted: [event.actor] } };
    }
    const one = known[transferIn(event) ?? ''];
    return one ? { ...known, [one.subject]: { ...one, acted: including(one.acted, event.actor) } } : known;
  },
};

const actsOnLot: Fold<AnyLotEvent, Pick<Matter, 'acted' | 'changedAt'>> = {
  name: 'acts-on-lot',
  initial: { acted: [] },
  evolve: ({ acted }, { actor, position }) => ({ acted: including(acted, actor), changedAt: position }),
};

const refusalOnRecord: Fold<AttemptEvent, Facts | null> = {
  name: 'refusal-matter',
  initial: null,
  evolve(known, { type, data }) {
    if (type !== 'SiphonAttempted' && type !== 'OfferDenied') return known;
    const { attempt: subject, lot, material, actor } = data;
    const refused = type === 'OfferDenied' ? data.from : data.party;
    return { about: 'refusal', subject, ...defined({ lot }), material, entitled: [refused], acted: [actor] };
  },
};

function factsOf({ lot, transfer, refusal }: NamedSubject, load: LoadNow): Facts | undefined {
  if (refusal !== undefined && (lot ?? transfer) !== undefined) return undefined;
  if (refusal !== undefined) return load(refusalOnRecord, attemptStream(refusal)) ?? undefined;
  if (lot === undefined) return undefined;
  if (transfer !== undefined) {
    // The offer of a part is in the stream of the lot that it was split from, too.
    const handover = load(handovers, lotStream(lot))[transfer];
    return handover?.lot === lot ? handover : undefined;
  }
  const held = load(lotFold, lotStream(lot));
  if (held.status === 'absent') return undefined;
  const { material, owner, custodian } = held;
  const entitled = [...new Set([owner, custodian])];
  return { about: 'lot', subject: lot, lot, material, entitled, ...load(actsOnLot, lotStream(lot)) };
}

export function loadMatter(named: NamedSubject, load: LoadNow): Matter | undefined {
  const [facts, ours] = [factsOf(named, load), load(charter, CHARTER_STREAM)];
  if (!facts || ours.status === 'absent') return undefined;
  const { entitled } = facts;
  return { ...facts, parties: entitled.length > 1 ? entitled : including(entitled, ours.community) };
}

/** How a case names its subject. */
export const namedBy = (of: {
  readonly about: string;
  readonly subject: string;
  readonly lot?: string | null;
}): NamedSubject =>
  of.about === 'refusal'
    ? { refusal: of.subject }
    : { lot: of.lot ?? undefined, transfer: of.about === 'handover' ? of.subject : undefined };
