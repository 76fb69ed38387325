// The section on a lot's, handover's or refusal's page that lists its cases and links to opening one.
import type { VNode } from 'preact';
import { listTransfers, type TransferRow } from '#custody';
import type { RefusedRequest } from '#defence/defence-log';
import type { StockParts } from '#custody/lots/pages/custody-pages.ts';
import type { Visit } from '#web/visit.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import {
  casesView,
  listCases,
  isOurPartyInView,
  findPartySpokenFor,
  type CaseRow,
  type NamedSubject,
} from '../index.ts';
import { CaseListItems, UnrepresentedParties } from './parts.tsx';
import { newCasePath, readSubjectTables } from './subject.ts';

const MOST = 10;

/** Something that can be disputed, and the parties entitled to dispute it. */
interface Disputable {
  readonly named: NamedSubject;
  readonly entitled: readonly string[];
  readonly text: string;
}

const toDisputableHandover = ({ key, lot, from, owner, to }: TransferRow, text: string): Disputable => ({
  named: { lot, transfer: key },
  entitled: [...new Set([from, owner, to])],
  text,
});

const listCasesAbout = async (
  visit: Visit,
  where: { subject: string } | { lot: string },
): Promise<readonly CaseRow[]> => listCases(await visit.read(casesView), visit.viewer, where, { limit: MOST }).rows;

async function renderCasesSection(
  visit: Visit,
  rows: readonly CaseRow[],
  things: readonly Disputable[],
): Promise<VNode | undefined> {
  const { viewer, people, isPast } = visit;
  const { cases: words } = visit.words;
  if (isPast && rows.length === 0) return undefined;
  // An open case blocks a new one. So does a ruling, except on a lot, which may have changed since. The form for
  // opening a case checks whether it has.
  const blocksNewCase = ({ state, about }: CaseRow): boolean =>
    state === 'open' || (about !== 'lot' && (state === 'upheld' || state === 'rejected'));
  const allowsNewCase = ({ named }: Disputable): boolean =>
    !rows.some((row) => blocksNewCase(row) && row.subject === (named.refusal ?? named.transfer ?? named.lot));
  const free = isPast ? [] : things.filter(allowsNewCase);
  const mine = free.filter(
    ({ entitled }) => findPartySpokenFor(viewer, entitled, isOurPartyInView(people)) !== undefined,
  );
  return (
    <Section class="cases no-print" title={rows.length > 0 ? words.title : words.dispute.question}>
      {rows.length > 0 && (
        <ul class="news">
          <CaseListItems visit={visit} tables={await readSubjectTables(visit)} rows={rows} />
        </ul>
      )}
      {mine.length > 0 && (
        <p class="acts">
          {mine.map(({ named, text }) => (
            <ButtonLink variant="secondary" href={newCasePath(named)}>
              {text}
            </ButtonLink>
          ))}
        </p>
      )}
      {mine.length === 0 && free.length > 0 && <p class="soft">{words.dispute.whoCan}</p>}
      <UnrepresentedParties visit={visit} parties={[...new Set(things.flatMap(({ entitled }) => entitled))]} />
    </Section>
  );
}

export const renderHandoverCases = async (visit: Visit, row: TransferRow) =>
  renderCasesSection(visit, await listCasesAbout(visit, { subject: row.key }), [
    toDisputableHandover(row, visit.words.cases.dispute.handover),
  ]);

export const renderRefusalCases = async (visit: Visit, { key, party }: RefusedRequest) =>
  renderCasesSection(visit, await listCasesAbout(visit, { subject: key }), [
    { named: { refusal: key }, entitled: [party], text: visit.words.cases.dispute.refusal },
  ]);

/**
 * Adds a cases section to a lot's page. People are sent to that page after a sale, so the section also offers to
 * dispute the latest handover.
 */
export const casesOnLots: StockParts = {
  async onLot(visit, { key: lot, owner, custodian }, tables) {
    const { cases: words } = visit.words;
    const rows = await listCasesAbout(visit, { lot });
    const latest = listTransfers(tables, visit.viewer, { lot, limit: MOST }).rows.find(
      ({ state }) => state !== 'offered',
    );
    const itself = { named: { lot }, entitled: [owner, custodian], text: words.dispute.lot };
    const open = rows.find(({ state }) => state === 'open');
    return {
      notice: open && (
        <p class="wait">
          <a href={visit.to(`/cases/${open.key}`)}>{words.openOnLot}</a>
        </p>
      ),
      section: await renderCasesSection(
        visit,
        rows,
        latest ? [toDisputableHandover(latest, words.dispute.latest), itself] : [itself],
      ),
    };
  },
};
