// Suggests what to do after a complaint is upheld: correct the records, or propose a rule change. The ruling itself
// changes nothing.
import type { CaseRow } from '../index.ts';
import { correctionsView, findCorrections, listLotEntries, saleLineOf, salesView } from '#custody';
import { protocolStatusView } from '#governance';
import { findRuleLink } from '#web/kit/rules.ts';
import { entryPath, summariseCorrection } from '#custody/corrections/pages/corrections.ts';
import type { Link } from '#custody/lots/pages/custody-pages.ts';
import type { Visit } from '#web/visit.ts';
import { findRefusal, type SubjectTables } from './subject.ts';

export interface Remedy {
  /** Explains who can take which step. */
  readonly text: string;
  /** What the main step does to the books. */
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

async function suggestCorrections(
  visit: Visit,
  { custody }: SubjectTables,
  row: CaseRow,
  lot: string,
): Promise<Remedy> {
  const { viewer, words } = visit;
  const { remedy } = words.cases;
  const transfer = custody.transfer.get(row.subject);
  const line = saleLineOf(await visit.read(salesView), viewer, row.subject);
  const toSale = line ? [{ href: `/sales/${line.sale}`, text: words.custody.trade.sale.see }] : [];
  if (transfer?.state === 'cancelled') return { text: remedy.cancelled, links: toSale };
  const tables = await visit.read(correctionsView);
  const entered = findCorrections(tables, viewer, { lot }).rows.filter(
    ({ proposedAt, state }) => proposedAt >= row.openedAt && state !== 'dropped',
  );
  const links: Link[] = entered.map((one) => ({
    href: `/corrections/${one.key}`,
    text: `${one.state === 'made' ? remedy.made : remedy.waiting} ${summariseCorrection(visit, custody, one)}`,
  }));
  if (links.length > 0 || !visit.actsAs('keeper')) return { text: remedy.books, links };
  const entries = listLotEntries(tables, viewer, lot).rows;
  const arrival = entries.find(
    ({ cause, custodian, at }) => cause === 'arrival' && custodian === transfer?.to && at === transfer.settledAt,
  );
  const intake = row.isLoad && entries.find((one) => one.cause === 'intake' && one.lot === lot);
  const entry = arrival ?? intake;
  const href = entry ? entryPath(entry) : `/lots/${lot}/entries`;
  const caution = arrival && words.custody.corrections.lowerArrival;
  return { text: remedy.books, caution, links: [{ href, text: remedy.correct, isMain: true }, ...toSale] };
}

export async function suggestRemedy(visit: Visit, tables: SubjectTables, row: CaseRow): Promise<Remedy> {
  const { links, ...texts } =
    row.about === 'refusal' || row.lot === null
      ? await suggestRuleChanges(visit, tables, row)
      : await suggestCorrections(visit, tables, row, row.lot);
  const propose = { href: '/proposals/new?kind=resolution', text: visit.words.cases.remedy.propose };
  return { ...texts, links: visit.viewer.member && !visit.isPast ? [...links, propose] : links };
}
