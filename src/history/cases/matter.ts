// Loads the handover, lot or refusal that a case is about (its "matter"), with the parties and people involved.
import type { LoadNow } from '#community';
import {
  attemptStream,
  borrowerOf,
  correctionStream,
  isLate,
  lotFold,
  lotStream,
  saleIdOf,
  saleStream,
  type AnyLotEvent,
  type AttemptEvent,
  type CorrectionEvent,
  type SaleEvent,
  type SubjectKind,
} from '#custody';
import { defined, instantOf, type Fold, type Instant, type Recorded } from '#kernel';
import { stakesInHandover, type Stakes } from './sides.ts';

/** Identifies a subject by one of: `lot` alone, `lot` with `transfer`, or `refusal` alone. */
export interface NamedSubject {
  readonly lot?: string | undefined;
  readonly transfer?: string | undefined;
  readonly refusal?: string | undefined;
}

/** With `lot` alone, `isLoad` means the load that the lot began as. */
export type SubjectOrLoad = NamedSubject & { readonly isLoad?: boolean | undefined };

export interface Matter extends Stakes {
  readonly about: SubjectKind;
  readonly subject: string;
  readonly isLoad?: true;
  readonly lot?: string;
  /** The id that a handover has as a sale. */
  readonly sale?: string;
  readonly material: string;
  readonly acted: readonly string[];
  /**
   * The log position of the refusal, of the handover's acceptance or else its offer, of the load's intake, or of the
   * lot's latest event.
   */
  readonly happenedAt: number;
  /** When a handover really took place, if it was recorded late. */
  readonly occurredAt?: Instant | undefined;
}

interface Authors {
  readonly entered?: { readonly by: string };
  readonly enteredBy?: string;
  readonly proposedBy?: string;
}

/** Adds whoever made an entry. If a second person confirmed it, they are its actor, and the data names its author. */
function addAuthors(acted: readonly string[], { actor, data }: Recorded): readonly string[] {
  const { entered, enteredBy, proposedBy } = data as Authors;
  return [...new Set([...acted, actor, entered?.by ?? enteredBy ?? proposedBy ?? actor])];
}

const proposerFold: Fold<CorrectionEvent, readonly string[]> = {
  name: 'correction-proposer',
  initial: [],
  evolve: (known, { type, data }) => (type === 'CorrectionMade' ? [data.proposedBy] : known),
};

/** Who set or changed the price of each of a sale's lines, by transfer. */
const pricersFold: Fold<SaleEvent, Readonly<Record<string, readonly string[]>>> = {
  name: 'price-authors',
  initial: {},
  evolve(state, event) {
    if (event.type !== 'PriceSet') return state;
    const { transfer } = event.data;
    return { ...state, [transfer]: addAuthors(state[transfer] ?? [], event) };
  },
};

/** A correction's bookings do not say who proposed it, so these are looked up. */
type WithCorrections<T> = T & { readonly corrections: readonly string[] };

const addCorrection = (known: readonly string[], { type, data }: AnyLotEvent): readonly string[] =>
  type === 'QuantityBooked' && data.partOf?.kind === 'correction' ? [...known, data.partOf.id] : known;

function withProposers<T extends Pick<Matter, 'acted'>>({ corrections, ...known }: WithCorrections<T>, load: LoadNow) {
  const proposers = corrections.flatMap((id) => load(proposerFold, correctionStream(id)));
  return { ...known, acted: [...new Set([...known.acted, ...proposers])] };
}

/**
 * The id of the transfer that a lot event belongs to, if any. This covers an offer, its confirmation, its acceptance or
 * refusal, and later explanations or corrections of its weight.
 */
function transferIdOf({ data }: AnyLotEvent): string | undefined {
  if ('transfer' in data) return data.transfer;
  if ('neverLeft' in data) return data.neverLeft?.transfer;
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

const handoversFold: Fold<AnyLotEvent, Readonly<Record<string, WithCorrections<Matter>>>> = {
  name: 'handover-matters',
  initial: {},
  evolve(known, event) {
    if (event.type === 'CustodyOffered') {
      const { transfer: subject, lot, material } = event.data;
      const terms = {
        subject,
        lot,
        material,
        sale: saleIdOf(event),
        ...stakesInHandover(event.data),
        ...momentOf(event),
      };
      return { ...known, [subject]: { about: 'handover', ...terms, acted: addAuthors([], event), corrections: [] } };
    }
    const one = known[transferIdOf(event) ?? ''];
    if (!one) return known;
    const moment = event.type === 'OfferAccepted' && momentOf(event);
    return {
      ...known,
      [one.subject]: {
        ...one,
        ...moment,
        acted: addAuthors(one.acted, event),
        corrections: addCorrection(one.corrections, event),
      },
    };
  },
};

type Acts = WithCorrections<Pick<Matter, 'acted' | 'happenedAt'>>;

const addAct = ({ acted, corrections }: Acts, event: Recorded<AnyLotEvent>): Acts => ({
  acted: addAuthors(acted, event),
  corrections: addCorrection(corrections, event),
  happenedAt: event.position,
});

const lotActsFold: Fold<AnyLotEvent, Acts> = {
  name: 'acts-on-lot',
  initial: { acted: [], corrections: [], happenedAt: 0 },
  evolve: addAct,
};

/** Only the intake and its corrections, whatever happened to the lot afterwards. */
const intakeActsFold: Fold<AnyLotEvent, Acts> = {
  ...lotActsFold,
  name: 'acts-on-intake',
  evolve(known, event) {
    if (event.type === 'LotRegistered') return addAct(known, event);
    if (event.type === 'QuantityBooked' && event.data.corrects === known.happenedAt)
      return { ...addAct(known, event), happenedAt: known.happenedAt };
    return known;
  },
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

export function loadCaseMatter({ lot, transfer, refusal, isLoad }: SubjectOrLoad, load: LoadNow): Matter | undefined {
  if (refusal !== undefined && (lot ?? transfer) !== undefined) return undefined;
  if (refusal !== undefined) return load(refusalFold, attemptStream(refusal)) ?? undefined;
  if (lot === undefined) return undefined;
  if (transfer !== undefined) {
    // An offer of part of a lot also appears in the parent lot's stream, so check which lot it belongs to.
    const handover = load(handoversFold, lotStream(lot))[transfer];
    if (handover?.lot !== lot) return undefined;
    const pricers = handover.sale === undefined ? [] : (load(pricersFold, saleStream(handover.sale))[transfer] ?? []);
    return withProposers({ ...handover, acted: [...handover.acted, ...pricers] }, load);
  }
  const held = load(lotFold, lotStream(lot));
  if (held.status === 'absent') return undefined;
  const { material, owner, custodian, loan } = held;
  const entitled = [...new Set([owner, custodian, ...(loan ? [loan.lender, borrowerOf(held)] : [])])];
  const acts = withProposers(load(isLoad ? intakeActsFold : lotActsFold, lotStream(lot)), load);
  return { about: 'lot', subject: lot, ...(isLoad && { isLoad }), lot, material, entitled, ...acts };
}

/** Converts a case's subject to the ids that `loadCaseMatter` takes. */
export const toNamedSubject = (of: {
  readonly about: string;
  readonly subject: string;
  readonly lot?: string | null;
  readonly isLoad?: boolean;
}): SubjectOrLoad =>
  of.about === 'refusal'
    ? { refusal: of.subject }
    : { lot: of.lot ?? undefined, transfer: of.about === 'handover' ? of.subject : undefined, isLoad: of.isLoad };
