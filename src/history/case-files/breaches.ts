// The reports, marks and rules that belong in a case file. They are for members: other files do not even count them as hidden.
import { CHARTER_STREAM, type CharterEvent } from '#community';
import {
  attemptStream,
  breachStream,
  lotStream,
  saleIdOf,
  saleStream,
  type AnyLotEvent,
  type BreachEvent,
  type ForbiddingRule,
  type LotEvent,
  type SaleEvent,
} from '#custody';
import { canonicalJson, defined, instantOf, msOf, type Instant, type Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';
import { filterEventsByType } from './partial-log.ts';

type View = 'member' | 'limited';

const MARKS = ['BreachRecorded', 'BreachCorrected'];

export const keepMarksFor = <E extends Recorded>(view: View, events: readonly E[]): readonly E[] =>
  view === 'member' ? events : events.filter(({ type }) => !MARKS.includes(type));

const readReport = (log: WholeLog, { data }: Recorded<BreachEvent>) =>
  readStreamEvents<BreachEvent>(log, breachStream(data.breach));

/** The reports whose confirmation wrote one of these events. */
export function reportsBehind(log: WholeLog, view: View, events: readonly Recorded[]): Recorded[] {
  if (view !== 'member') return [];
  const sales = new Set(events.flatMap((event) => (event.stream === saleStream(saleIdOf(event)) ? event.stream : [])));
  const ofSales = [...sales].flatMap((stream) => readStreamEvents<BreachEvent>(log, stream));
  return filterEventsByType(ofSales, 'BreachReportConfirmed').flatMap((event) => readReport(log, event));
}

/** The reports that name a blocked offer, with their marks and cancellations. */
export function reportsOfRefusal(log: WholeLog, attempt: string): Recorded[] {
  const named = filterEventsByType(readStreamEvents<BreachEvent>(log, attemptStream(attempt)), 'BreachReported');
  const reports = named.flatMap((event) => readReport(log, event));
  const ofSales = filterEventsByType(reports, 'BreachReportConfirmed').flatMap(({ stream }) =>
    readStreamEvents<AnyLotEvent | SaleEvent>(log, stream),
  );
  const marks = filterEventsByType(ofSales, 'BreachRecorded');
  // A correction is written to its own stream, or to another sale's.
  const corrections = marks.flatMap(({ data: { lot, transfer } }) =>
    filterEventsByType(readStreamEvents<AnyLotEvent>(log, lotStream(lot)), 'BreachCorrected').filter(
      ({ data }) => data.transfer === transfer,
    ),
  );
  return [
    ...reports,
    ...ofSales.filter(({ type }) => type === 'BreachRecorded' || type === 'SaleCancelled'),
    ...corrections,
  ];
}

/** A rule that a sale broke or came before. `since` is when that version came into force, if the file has its entry. */
export type DatedRule = ForbiddingRule & { readonly since?: Instant };

interface Concerned {
  readonly rules: readonly ForbiddingRule[];
  /** The time whose version of the rules counts, in ms. */
  readonly at: number;
  /** When the sale happened, if that was earlier. The first version after it with the same clause then counts. */
  readonly after?: number;
}

const NONE: Concerned = { rules: [], at: 0 };

/** What a handover's mark says it broke, and which rules its report says it came before. */
function findConcernedRules(
  entries: readonly Recorded[],
  offer: Recorded<LotEvent>,
): Record<'broke' | 'predates', Concerned> {
  const events = entries as readonly Recorded<AnyLotEvent | BreachEvent>[];
  const { lot } = offer.data;
  const sale = saleIdOf(offer);
  const mark = filterEventsByType(events, 'BreachRecorded').find(({ data }) => data.sale === sale && data.lot === lot);
  const corrected = filterEventsByType(events, 'BreachCorrected').findLast(
    ({ data }) => data.transfer === mark?.data.transfer,
  );
  const confirmed = filterEventsByType(events, 'BreachReportConfirmed').find(({ data }) => data.sale === sale);
  const report = filterEventsByType(events, 'BreachReported').find(
    ({ data }) => data.breach === confirmed?.data.breach,
  );
  // A report names the lot that the material was taken from.
  const split = filterEventsByType(events, 'LotSplit').find(
    ({ data, commandId }) => data.part === lot && commandId === offer.commandId,
  );
  const line = report?.data.lines.find((one) => one.lot === (split?.data.lot ?? lot));
  return {
    broke: mark ? { rules: (corrected ?? mark).data.broke, at: msOf(mark.data.occurredAt) } : NONE,
    predates: report && line ? { rules: line.predates, at: report.time, after: msOf(report.data.occurredAt) } : NONE,
  };
}

/** The entries that put a rule in force: first the one that counts, then any that it is compared with. */
function listEnactments(entries: readonly Recorded[], rule: ForbiddingRule, { at, after }: Concerned): Recorded[] {
  const events = (entries as readonly Recorded<CharterEvent>[]).filter(({ time }) => time <= at);
  if (rule.kind === 'expulsion') return [];
  if (rule.kind === 'barrier')
    return filterEventsByType(events, 'BarrierRaised').filter(({ data }) => data.proposal === rule.barrier);
  const versions = filterEventsByType(events, 'ProtocolEnacted').filter(({ data }) => data.protocol === rule.protocol);
  const latest = versions.at(-1);
  if (!latest) return [];
  const clauseOf = ({ data }: typeof latest) =>
    canonicalJson(data.clauses.find(({ id }) => id === rule.clause) ?? null);
  const first = versions.find((one) => one.time > (after ?? at) && clauseOf(one) === clauseOf(latest));
  return [...new Set([first ?? latest, latest])];
}

/** The enactments of the rules that a handover broke or came before. `entries` has its lot's history and its reports. */
export function listEnactmentsBehind(
  log: WholeLog,
  entries: readonly Recorded[],
  offer: Recorded<LotEvent>,
): Recorded[] {
  return Object.values(findConcernedRules(entries, offer)).flatMap((concerned) =>
    concerned.rules.flatMap((rule) => listEnactments(readStreamEvents(log, CHARTER_STREAM), rule, concerned)),
  );
}

export function deriveRulesOfHandover(entries: readonly Recorded[], offer: Recorded<LotEvent>) {
  function withDates(concerned: Concerned): DatedRule[] | undefined {
    const dated = concerned.rules.map((rule) => {
      const [enactment] = listEnactments(entries, rule, concerned);
      return enactment ? { ...rule, since: instantOf(enactment.time) } : rule;
    });
    return dated.length > 0 ? dated : undefined;
  }
  const { broke, predates } = findConcernedRules(entries, offer);
  return defined({ broke: withDates(broke), predates: withDates(predates) });
}
