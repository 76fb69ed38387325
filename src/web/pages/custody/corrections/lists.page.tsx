// Lists of entries and of corrections.
import type { CorrectionTables } from '#custody/corrections/corrections.queries.ts';
import type { CorrectionRow, EntryRow } from '#custody/corrections';
import type { Page } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import {
  type CorrectionPageProps,
  describeAuthor,
  entryPath,
  formatEntryTitle,
  summariseCorrection,
} from './corrections.ts';
import { formatLotName } from '../lots/naming.ts';
import { Load, type WithLedger } from './load.tsx';

type Corrections = CorrectionPageProps & { readonly rows: readonly CorrectionRow[] };

export const BackToLot = ({ visit, lot }: { readonly visit: Visit; readonly lot: string }) => (
  <p class="when">
    <a href={visit.to(`/lots/${lot}`)}>{formatLotName(visit, lot)}</a>
  </p>
);

const CorrectionLink = ({ visit, custody, row }: CorrectionPageProps & { readonly row: CorrectionRow }) => (
  <a href={visit.to(`/corrections/${row.key}`)}>{summariseCorrection(visit, custody, row)}</a>
);

export function WaitingCorrections({ rows, ...shown }: Corrections) {
  const { waiting } = shown.visit.words.custody.corrections.states;
  const open = rows.filter(({ state }) => state === 'waiting');
  return (
    <>
      {open.map((row) => (
        <p class="wait correction-waits">
          {waiting} <CorrectionLink {...shown} row={row} />
        </p>
      ))}
    </>
  );
}

export function CorrectionsOfLot({ rows, visit, custody }: Corrections) {
  const made = rows.filter(({ state }) => state === 'made');
  return made.length === 0 ? undefined : (
    <Section title={visit.words.custody.corrections.title}>
      <ul class="news corrections">
        {made.map((row) => (
          <li>
            <CorrectionLink visit={visit} custody={custody} row={row} />
            <span>
              {visit.name(row.proposedBy)}, {visit.formatDayAndTime(row.proposedAt)}
              {row.reason !== null && `: ${row.reason}`}
            </span>
          </li>
        ))}
      </ul>
    </Section>
  );
}

interface EntriesProps extends CorrectionPageProps, WithLedger {
  readonly tables: CorrectionTables;
  readonly lot: string;
  readonly page: Page<EntryRow>;
}

export function EntriesPage({ visit, custody, ledger, tables, lot, page: { rows, next } }: EntriesProps) {
  const words = visit.words.custody.corrections;
  return (
    <div class="slim corrections">
      <BackToLot visit={visit} lot={lot} />
      <h1>
        <b>{words.which}</b>
      </h1>
      {rows.length === 0 && <p class="big">{words.noEntries}</p>}
      <ul class="news">
        {rows.map((row) => (
          <li>
            <a href={visit.to(entryPath(row))}>
              {formatEntryTitle(visit, custody, row)}:{' '}
              {row.amount === '0' ? words.struck : formatExactQuantity(visit, row)}
            </a>
            <Load visit={visit} ledger={ledger} entry={row.entry} />
            <span>
              {describeAuthor(visit, tables, row)}, {visit.formatDayAndTime(row.at)}
            </span>
          </li>
        ))}
      </ul>
      <Pager visit={visit} next={next} class="foot" />
    </div>
  );
}
