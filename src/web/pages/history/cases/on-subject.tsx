// What the page of a lot, a sale, a handover or a refusal shows about its disputes, and the links to open one.
import type { VNode } from 'preact';
import { isOurPartyInView } from '#community';
import { broughtView, correctionsView, listTransfers, loansView, salesView, type TransferRow } from '#custody';
import type { RefusedRequest } from '#defence/defence-log';
import type { Link, StockParts } from '#web/pages/custody/lots/custody-pages.ts';
import { DisputeListItem } from '#web/pages/governance/disputes/layout.tsx';
import type { Visit } from '#web/visit.ts';
import { List } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import {
  casesView,
  listCases,
  findStanding,
  stakesInHandover,
  type CaseRow,
  type NamedSubject,
  type Stakes,
} from '#history/cases';
import { findLastAmountChange, findLastSaleChange } from '#history/cases/later-changes.ts';
import { listPartiesToInvite } from './parts.tsx';
import { describeCaseStanding, newCasePath, readSubjectTables, summariseCase } from './subject.ts';
import { InvitationForm } from '#web/pages/community/parties/invitation-form.tsx';

const MAX_ROWS = 10;

/** Something that can be disputed, and who may dispute it. */
interface Disputable extends Stakes {
  readonly named: NamedSubject;
  readonly text: string;
}

const toDisputableHandover = (row: TransferRow, text: string): Disputable => ({
  named: { lot: row.lot, transfer: row.key },
  ...stakesInHandover(row),
  text,
});

const listCasesAbout = async (
  visit: Visit,
  where: { subject: string } | { lot: string },
): Promise<readonly CaseRow[]> => listCases(await visit.read(casesView), visit.viewer, where, { limit: MAX_ROWS }).rows;

/** Links only to the disputes that the reader can open now. */
async function listDisputeLinks(
  visit: Visit,
  rows: readonly CaseRow[],
  things: readonly Disputable[],
  lotChangedAt = 0,
): Promise<Link[]> {
  const { viewer, people, community, words, isPast } = visit;
  const { ruling } = await visit.read(casesView);
  const [corrections, sales] = await Promise.all([visit.read(correctionsView), visit.read(salesView)]);
  function findLastChange({ about, subject, isLoad }: CaseRow): number {
    if (about !== 'handover') return about === 'lot' && !isLoad ? lotChangedAt : 0;
    return Math.max(findLastAmountChange(corrections, subject), findLastSaleChange(sales, subject));
  }
  const blocksAnother = (row: CaseRow): boolean =>
    row.state === 'open' || findLastChange(row) < (ruling.get(row.key)?.since ?? 0);
  return (isPast ? [] : things).flatMap(({ named, text, ...stakes }) => {
    const standing = findStanding(viewer, stakes, community?.community ?? '', isOurPartyInView(people));
    const subject = named.refusal ?? named.transfer ?? named.lot;
    const isLoad = standing?.isLoad === true;
    if (!standing || rows.some((row) => blocksAnother(row) && row.subject === subject && row.isLoad === isLoad))
      return [];
    return { href: newCasePath(named), text: isLoad ? words.cases.dispute.load : text };
  });
}

async function renderSections(
  visit: Visit,
  rows: readonly CaseRow[],
  things: readonly Disputable[],
): Promise<VNode | undefined> {
  const { cases, disputes } = visit.words;
  const absent = listPartiesToInvite(visit, [...new Set(things.flatMap(({ entitled }) => entitled))]);
  if (rows.length + absent.length === 0) return undefined;
  const tables = await readSubjectTables(visit);
  const line = (await visit.read(salesView)).line.get(things[0]?.named.transfer ?? '');
  return (
    <>
      {rows.length > 0 && (
        <Section class="no-print" title={disputes.title}>
          <List>
            {rows.map((row) => (
              <DisputeListItem visit={visit} dispute={summariseCase(visit, tables, row)} />
            ))}
          </List>
        </Section>
      )}
      {absent.map((party) => (
        <Section class="no-print" title={cases.invite.absent({ party: visit.name(party) })}>
          <InvitationForm visit={visit} party={party} sale={line?.to === party ? line.sale : undefined} />
        </Section>
      ))}
    </>
  );
}

async function renderCases(visit: Visit, subject: string, thing: Disputable): Promise<VNode | undefined> {
  const rows = await listCasesAbout(visit, { subject });
  const sections = await renderSections(visit, rows, [thing]);
  const [link] = await listDisputeLinks(visit, rows, [thing]);
  if (!link) return sections;
  return (
    <>
      {sections}
      <p class="no-print">
        <a href={link.href}>{link.text}</a>
      </p>
    </>
  );
}

export const renderHandoverCases = (visit: Visit, row: TransferRow) =>
  renderCases(visit, row.key, toDisputableHandover(row, visit.words.cases.dispute.handover));

export const renderRefusalCases = (visit: Visit, { key, party }: RefusedRequest) =>
  renderCases(visit, key, { named: { refusal: key }, entitled: [party], text: visit.words.cases.dispute.refusal });

/** A lot's page also offers to dispute the latest handover, and a sale's page each of its lines. */
export const casesOnLots: StockParts = {
  async onSale(visit, lines) {
    const { handover } = visit.words.cases.dispute;
    const rows = (
      await Promise.all(lines.map(({ transfer }) => listCasesAbout(visit, { subject: transfer.key })))
    ).flat();
    const things = lines.map(({ transfer, name }) =>
      toDisputableHandover(transfer, name ? `${handover}: ${name}` : handover),
    );
    const links = await listDisputeLinks(visit, rows, things);
    return (
      <>
        {await renderSections(visit, rows, [])}
        {links.length > 0 && (
          <p class="foot no-print">
            {links.map(({ href, text }) => (
              <a href={href}>{text}</a>
            ))}
          </p>
        )}
      </>
    );
  },

  async onPurchase(visit, subject) {
    const rows = await listCasesAbout(visit, { subject });
    return rows.toReversed().map((row) => ({ href: `/cases/${row.key}`, text: describeCaseStanding(visit, row) }));
  },

  async onLot(visit, { key: lot, owner, custodian, since }, tables) {
    const { cases: words } = visit.words;
    const rows = await listCasesAbout(visit, { lot });
    const latest = listTransfers(tables, visit.viewer, { lot, limit: MAX_ROWS }).rows.find(
      ({ state }) => state !== 'offered' && state !== 'cancelled',
    );
    const loan = (await visit.read(loansView)).loan.get(lot);
    const entitled = [owner, custodian, ...(loan?.accepted ? [loan.lender, loan.borrower] : [])];
    const bringer = (await visit.read(broughtView)).load.get(lot)?.member;
    const itself = { named: { lot }, entitled, bringer, text: words.dispute.lot };
    const things = latest ? [toDisputableHandover(latest, words.dispute.latest), itself] : [itself];
    const open = rows.find(({ state }) => state === 'open');
    return {
      links: await listDisputeLinks(visit, rows, things, since),
      isDisputed: rows.length > 0,
      notice: open && (
        <p class="wait">
          <a href={visit.to(`/cases/${open.key}`)}>{words.openOnLot}</a>
        </p>
      ),
      section: await renderSections(visit, rows, things),
    };
  },
};
