// The section on a lot's, handover's or refusal's page that lists its cases and links to opening one.
import type { VNode } from 'preact';
import { listTransfers, type TransferRow } from '#custody';
import type { RefusedRequest } from '#defence/defence-log';
import type { StockParts } from '#custody/lots/pages/custody-pages.ts';
import type { Visit } from '#web/visit.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import { casesView, listCases, isOurPartyInView, sideOf, type CaseRow, type NamedSubject } from '../index.ts';
import { CaseItems, UnrepresentedParties } from './parts.tsx';
import { newCasePath, readSubjectTables } from './subject.ts';

const MOST = 10;

/** Something that can be disputed, and the parties entitled to dispute it. */
interface Disputable {
  readonly named: NamedSubject;
  readonly entitled: readonly string[];
  readonly text: string;
}

const disputableHandover = ({ key, lot, from, owner, to }: TransferRow, text: string): Disputable => ({
  named: { lot, transfer: key },
  entitled: [...new Set([from, owner, to])],
  text,
});

const casesOn = async (visit: Visit, where: { subject: string } | { lot: string }): Promise<readonly CaseRow[]> =>
  listCases(await visit.read(casesView), visit.viewer, where, { limit: MOST }).rows;

async function casesSection(
  visit: Visit,
  rows: readonly CaseRow[],
  things: readonly Disputable[],
): Promise<VNode | undefined> {
  const { viewer, people, isPast } = visit;
  const { cases: words } = visit.words;
  if (isPast && rows.length === 0) return undefined;
  // A ruling does not block a new case about a lot, which may have changed since. The form checks that.
  const blocksNewCase = ({ state, about }: CaseRow): boolean =>
    state === 'open' || (about !== 'lot' && (state === 'upheld' || state === 'rejected'));
  const isFree = ({ named }: Disputable): boolean =>
    !rows.some((row) => blocksNewCase(row) && row.subject === (named.refusal ?? named.transfer ?? named.lot));
  const free = isPast ? [] : things.filter(isFree);
  const mine = free.filter(({ entitled }) => sideOf(viewer, entitled, isOurPartyInView(people)) !== undefined);
  return (
    <Section class="cases no-print" title={rows.length > 0 ? words.title : words.dispute.question}>
      {rows.length > 0 && (
        <ul class="news">
          <CaseItems visit={visit} tables={await readSubjectTables(visit)} rows={rows} />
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

export const casesOnHandover = async (visit: Visit, row: TransferRow) =>
  casesSection(visit, await casesOn(visit, { subject: row.key }), [
    disputableHandover(row, visit.words.cases.dispute.handover),
  ]);

export const casesOnRefusal = async (visit: Visit, { key, party }: RefusedRequest) =>
  casesSection(visit, await casesOn(visit, { subject: key }), [
    { named: { refusal: key }, entitled: [party], text: visit.words.cases.dispute.refusal },
  ]);

/** Adds cases to a lot's page. People land there after a sale, so it also offers to dispute the latest handover. */
export const casesOnLots: StockParts = {
  async onLot(visit, { key: lot, owner, custodian }, tables) {
    const { cases: words } = visit.words;
    const rows = await casesOn(visit, { lot });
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
      section: await casesSection(
        visit,
        rows,
        latest ? [disputableHandover(latest, words.dispute.latest), itself] : [itself],
      ),
    };
  },
};
