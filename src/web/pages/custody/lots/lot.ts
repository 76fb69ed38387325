// The texts for a lot's page: its heading and origin, who signed for it, and what has changed since a past moment.
import type { CustodyTables, LinkRow, LotRow } from '#custody';
import type { BindingProtocol } from '#governance';
import type { Instant } from '#kernel';
import type { Sentence } from '#messages';
import type { Mark } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';
import type { Method } from '#custody/lot-state/lot.events.ts';
import {
  isReader,
  formatNonBreakingLotNumber,
  materialInSentence,
  describeMaterialAmount,
  partyAsObject,
} from './naming.ts';

/** Keeps a short name on one line, using non-breaking spaces. */
const keepOnOneLine = (name: string): string => (name.length > 24 ? name : name.replaceAll(' ', '\u00a0'));

export function lotHeadingOf(visit: Visit, tables: CustodyTables, row: LotRow, isStruckOut = false): Sentence {
  const { lot } = visit.words.materials;
  if (isStruckOut) return lot.struckOut({ material: materialInSentence(visit, tables, row.material) });
  if (row.mergedInto !== null)
    return lot.merged({
      material: materialInSentence(visit, tables, row.material),
      number: formatNonBreakingLotNumber(row.mergedInto),
    });
  if (row.amount === '0') return lot.empty({ material: materialInSentence(visit, tables, row.material) });
  const isCarried = visit.people.party.get(row.custodian)?.kind === 'carrier';
  const holder = keepOnOneLine(partyAsObject(visit, row.custodian));
  const owner = keepOnOneLine(partyAsObject(visit, row.owner));
  return lot.title({
    goods: describeMaterialAmount(visit, tables, row),
    holder,
    holderIsYou: isReader(visit, row.custodian),
    owner,
    ownerIsYou: isReader(visit, row.owner),
    isOwner: holder === owner,
    isCarried,
  });
}

/** The ways that a lot can originate other than by intake. */
const isNonIntakeOrigin = (how: string) => how === 'split-off' || how === 'made' || how === 'found';

/** One line that says where the lot is, where it came from, how it was measured, and whether it is mixed. */
export function describeOrigin(visit: Visit, row: LotRow, intake: LinkRow | undefined, isMixed = false): string {
  const { provenance, method, model, location, custodian, amount } = row;
  const { say } = visit;
  const { lot, severalLoads } = visit.words.materials;
  const isOneLoad = intake?.how === 'taken-in' && !isMixed;
  const source = isMixed ? severalLoads : provenance;
  return [
    // Omit the place if it has the same name as the facility that holds the lot.
    amount !== '0' && location !== '' && location !== visit.nameOf(custodian) && lot.place({ place: location }),
    source && lot.from({ source }),
    isOneLoad && lot.measured({ method, day: say.day(intake.at) }),
    isOneLoad && model !== 'segregated' && lot.kept[model],
    intake && isNonIntakeOrigin(intake.how) && lot.began[intake.how]({ day: say.day(intake.at) }),
  ]
    .filter(Boolean)
    .join(' · ');
}

interface DatedText {
  readonly at: Instant;
  readonly text: string;
}

/**
 * Names who acted and, if different, the party they acted for. If the reader may not see the person, names only the
 * party.
 */
function nameSigner(visit: Visit, person: string, party: string): readonly [who: string, party?: string] {
  const name = visit.nameOf(person);
  return name === undefined || person === party ? [partyAsObject(visit, party)] : [name, partyAsObject(visit, party)];
}

export function describeCustodyLink(
  visit: Visit,
  { how, from, custodian, owner, formerOwner, by, offeredBy, confirmedBy }: LinkRow,
  method: Method,
  /** A sentence that says who recorded the handover, if one side had no account. */
  entered?: string,
): string {
  const { signed } = visit.words.materials;
  if (isNonIntakeOrigin(how)) {
    const [who, party] = nameSigner(visit, by, custodian);
    return signed.began[how]({ who, party });
  }
  switch (how) {
    case 'taken-in': {
      const [who, party] = nameSigner(visit, by, custodian);
      return signed.takenIn({ who, method, party });
    }
    case 'entrusted':
      return signed.entrusted({ who: visit.name(from ?? '') });
    case 'returned':
      return signed.returned({ who: visit.name(custodian) });
    case 'given-up':
      return signed.givenUp({ who: visit.name(formerOwner ?? '') });
    case 'cancelled':
      return signed.cancelled({ buyer: visit.name(from ?? '') });
    default: {
      const [to, party] = nameSigner(visit, by, custodian);
      const [giver] = offeredBy === null || from === null ? [undefined] : nameSigner(visit, offeredBy, from);
      const seconds = confirmedBy.flatMap((person) => visit.nameOf(person) ?? []);
      const inPerson =
        giver === undefined
          ? signed.tookOver({ receiver: to, party })
          : signed.handedOver({ giver, receiver: to, party });
      return [
        entered === undefined
          ? inPerson
          : `${visit.words.custody.sales.wentTo({ receiver: partyAsObject(visit, custodian) })} ${entered}`,
        ...seconds.map((who) => signed.confirmed({ who })),
        ...(formerOwner === null
          ? []
          : [signed.owned({ who: partyAsObject(visit, owner), isYou: isReader(visit, owner) })]),
      ].join(' ');
    }
  }
}

/** A timeline mark for each link in the custody chain, titled with the recipient. */
export const custodyTimelineMarks = (visit: Visit, chain: readonly LinkRow[]): readonly Mark[] =>
  chain.map(({ since, at, how, custodian }) => ({
    at: since,
    time: at,
    title: how === 'taken-in' ? visit.words.materials.signed.cameIn : visit.name(custodian),
  }));

export interface PresentLotState {
  readonly row?: LotRow | undefined;
  readonly chain: readonly LinkRow[];
  readonly bindings: readonly BindingProtocol[];
}

/** The handovers and new protocols since the moment being viewed. */
export function describeEventsSinceViewedTime(
  visit: Visit,
  then: readonly BindingProtocol[],
  { row, chain, bindings }: PresentLotState,
): readonly (DatedText & { readonly isAhead: false })[] {
  const { changed } = visit.words.materials;
  const passed = chain
    .filter(({ since }) => since > visit.position)
    .map(({ at, custodian }, i, all) => ({
      at,
      text: changed.passed({
        who: partyAsObject(visit, custodian),
        isYou: isReader(visit, custodian),
        isStill: i === all.length - 1 && row?.amount !== '0',
      }),
    }));
  const known = new Map(then.map((one) => [one.protocol, one]));
  const enacted = bindings
    .filter(({ protocol, proposal }) => known.get(protocol)?.proposal !== proposal)
    .map(({ title, enactedAt }) => ({ at: enactedAt, text: changed.binds({ title }) }));
  return [...passed, ...enacted]
    .toSorted((a, b) => (a.at < b.at ? -1 : 1))
    .map((one) => ({ ...one, isAhead: false as const }));
}

/** Describes how the lot's amount and place today differ from the moment being viewed. */
export function describeDifferencesFromToday(
  visit: Visit,
  then: LotRow,
  { row = then }: PresentLotState,
): readonly string[] {
  const { changed } = visit.words.materials;
  if (row.mergedInto !== null && then.mergedInto === null)
    return [changed.merged({ number: formatNonBreakingLotNumber(row.mergedInto) })];
  return [
    ...(row.amount === then.amount ? [] : [changed.amount({ amount: visit.formatWeighed(row) })]),
    ...(row.location === then.location ? [] : [changed.place({ place: row.location })]),
  ];
}

/** The protocols that bound the lot at the moment being viewed, but no longer do. */
export const protocolsNoLongerBinding = (
  then: readonly BindingProtocol[],
  { bindings }: PresentLotState,
): readonly BindingProtocol[] => then.filter(({ protocol }) => !bindings.some((one) => one.protocol === protocol));
