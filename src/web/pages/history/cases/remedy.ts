// Says how an upheld complaint stands, and what the reader can do: correct the records, or propose a rule change. The
// ruling itself changes nothing.
import { type CaseRow, casesView } from '#history/cases';
import {
  correctionsView,
  correctorsOf,
  findCorrections,
  listLotEntries,
  listRemedyClosers,
  rosterOf,
  saleLineOf,
  salesView,
  type CorrectionTables,
  type SaleLine,
  type SalesTables,
} from '#custody';
import { protocolStatusView } from '#governance';
import { findRuleLink } from '#web/kit/rules.ts';
import { entryPath, summariseCorrection } from '#web/pages/custody/corrections/corrections.ts';
import type { Link } from '#web/pages/custody/lots/custody-pages.ts';
import type { Visit } from '#web/visit.ts';
import { readsCommunity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { findRefusal, type SubjectTables } from './subject.ts';

export interface Remedy {
  /** How it stands, and who can take which step. */
  readonly text: string;
  /** What to know before choosing a step. */
  readonly caution?: string | undefined;
  readonly links: readonly Link[];
}

async function suggestRuleChanges(visit: Visit, tables: SubjectTables, { subject }: CaseRow): Promise<Remedy> {
  const { remedy } = visit.words.cases;
  const row = findRefusal(visit, tables, subject);
  const governance = await visit.read(protocolStatusView);
  const deciding = new Set([
    ...(row?.clauses ?? []).map(({ protocol }) => protocol),
    ...(row?.barriers ?? []).map(({ barrier }) => barrier),
  ]);
  const rules = [...deciding].flatMap((code) => findRuleLink(governance, code) ?? []);
  return {
    text: remedy.rules,
    links: rules.map(({ title, to }) => ({ href: to, text: remedy.rule({ title }), isMain: true })),
  };
}

/** Says whether the ruling is carried out. A ruling from before 1.4 is neither open nor closed. */
function describeStanding(visit: Visit, { isRemedyOpen, remedyClosure }: CaseRow): string {
  const { remedy } = visit.words.cases;
  if (!remedyClosure) return isRemedyOpen ? remedy.open : remedy.books;
  const { by, at, note } = remedyClosure;
  return remedy.closed({ name: visit.capitalisedName(by), day: visit.say.day(at), note: note ?? undefined });
}

/** What has been done about the disputed line of a sale since the complaint. */
function listStepsOnSale(visit: Visit, sales: SalesTables, line: SaleLine, openedAt: number): Link[] {
  const { remedy } = visit.words.cases;
  const waiting = readsCommunity(visit.viewer) ? sales.waiting.get(line.sale) : undefined;
  const declined = readsCommunity(visit.viewer) && !waiting ? sales.declined.get(line.sale) : undefined;
  const isRepriced = [...sales.change.scan({ transfer: line.key })].some(
    ({ since, arrived }) => !arrived && since > openedAt,
  );
  const steps = [
    waiting && (waiting.cancellation ? remedy.cancellationWaits : remedy.correctionWaits),
    declined && declined.since > openedAt && remedy.declined({ name: visit.capitalisedName(declined.by) }),
    isRepriced && remedy.repriced,
    line.returned !== '0' &&
      remedy.returned({ amount: formatExactQuantity(visit, { ...line, amount: line.returned }) }),
  ];
  return steps.flatMap((text) => (text ? { href: `/sales/${line.sale}`, text } : []));
}

function listCorrectionsSince(
  visit: Visit,
  { custody }: SubjectTables,
  tables: CorrectionTables,
  openedAt: number,
  lot: string,
): Link[] {
  const { remedy } = visit.words.cases;
  return findCorrections(tables, visit.viewer, { lot })
    .rows.filter(({ since, state }) => since > openedAt && state !== 'dropped')
    .map((one) => ({
      href: `/corrections/${one.key}`,
      text: `${one.state === 'made' ? remedy.made : remedy.waiting} ${summariseCorrection(visit, custody, one)}`,
    }));
}

/** The entry that the dispute is about, if it is about one. */
function findDisputedEntry(
  { viewer }: Visit,
  { custody }: SubjectTables,
  tables: CorrectionTables,
  row: CaseRow,
  lot: string,
) {
  const transfer = custody.transfer.get(row.subject);
  return listLotEntries(tables, viewer, lot).rows.find(({ cause, custodian, at, lot: own }) =>
    row.isLoad
      ? cause === 'intake' && own === lot
      : cause === 'arrival' && custodian === transfer?.to && at === transfer.settledAt,
  );
}

async function suggestCorrections(visit: Visit, subjects: SubjectTables, row: CaseRow, lot: string): Promise<Remedy> {
  const { viewer, words, people } = visit;
  const { person = '' } = viewer;
  const { remedy } = words.cases;
  const tables = await visit.read(correctionsView);
  const sales = await visit.read(salesView);
  const line = saleLineOf(sales, viewer, row.subject);
  const terms = tables.remedy.get(row.key)?.terms;
  const mayClose = !visit.isPast && terms && listRemedyClosers(terms, rosterOf(people)).includes(person);
  const close = (isMain: boolean): Link[] =>
    mayClose ? [{ href: `/cases/${row.key}/remedy/closure`, text: remedy.close.title, isMain }] : [];
  const text = describeStanding(visit, row);
  if (line && subjects.custody.transfer.get(row.subject)?.state === 'cancelled')
    return {
      text: row.isRemedyOpen ? remedy.toClose : text,
      links: [{ href: `/sales/${line.sale}`, text: remedy.cancelled }, ...close(true)],
    };

  // The complaint is the first statement, and statements are keyed by their log position.
  const statements = (await visit.read(casesView)).statement.scan({ case: row.key });
  const openedAt = Math.min(...Array.from(statements, ({ key }) => Number(key)));
  const done = [
    ...listCorrectionsSince(visit, subjects, tables, openedAt, lot),
    ...(line ? listStepsOnSale(visit, sales, line, openedAt) : []),
  ];
  const { empowered, sidelined } = correctorsOf(people, tables, person, [lot], row.isLoad ? 'entry' : 'sale');
  const isEmpowered = !visit.isPast && empowered.includes(person);
  const isSettled = row.remedyClosure !== null || (done.length > 0 && !row.isRemedyOpen);
  const caution = line && !isSettled ? remedy.returnOrCancel : undefined;
  if (isSettled || !(isEmpowered || visit.actsAs('keeper')))
    return { text, caution, links: [...done, ...close(false)] };

  const entry = findDisputedEntry(visit, subjects, tables, row, lot);
  const isUntouched = done.length === 0;
  const correct = { href: entry ? entryPath(entry) : `/lots/${lot}/entries`, text: remedy.correct };
  const isRecorded = line && subjects.custody.transfer.get(line.key)?.enteredFor?.includes(line.to);
  const undo =
    isRecorded && line.returned === '0'
      ? [{ href: `/sales/${line.sale}?open=cancel#cancel`, text: words.custody.trade.cancel.open }]
      : [];
  const mayReturn = isRecorded && !sidelined.includes(person) && subjects.custody.lot.get(lot)?.owner === line.to;
  const bringBack = mayReturn ? [{ href: `/lots/${lot}/return`, text: words.custody.sales.back.title }] : [];
  return {
    text,
    caution: caution ?? (entry?.cause === 'arrival' ? words.custody.corrections.lowerArrival : undefined),
    links: [...done, { ...correct, isMain: isUntouched && !line }, ...undo, ...bringBack, ...close(!isUntouched)],
  };
}

export async function suggestRemedy(visit: Visit, tables: SubjectTables, row: CaseRow): Promise<Remedy> {
  const { links, ...texts } =
    row.about === 'refusal' || row.lot === null
      ? await suggestRuleChanges(visit, tables, row)
      : await suggestCorrections(visit, tables, row, row.lot);
  const propose = { href: '/proposals/new?kind=resolution', text: visit.words.cases.remedy.propose };
  return { ...texts, links: visit.viewer.member && !visit.isPast && !row.remedyClosure ? [...links, propose] : links };
}
