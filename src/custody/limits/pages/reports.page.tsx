// Reports that are due, and those that were filed.
import { accounts, dutiesOf, reportsShown, type DutyRow, type ReportRow } from '#custody';
import { protocolStatus, type GovernanceTables } from '#governance';
import { maySee } from '#kernel';
import type { Page } from '#runtime';
import { Written } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { NextPage } from '../../ledger/pages/links.tsx';
import { filingPath, mayFile, MOST_DUTIES, titleOf } from './duties.ts';

interface Seen {
  readonly visit: Visit;
  readonly governance: GovernanceTables;
}

export function Due({ visit, governance, duties }: Seen & { readonly duties: readonly DutyRow[] }) {
  const { reports: words } = visit.words.custody;
  return (
    <ul class="news">
      {duties.map((duty) => (
        <li>
          <b>{words.owes(visit.name(duty.party), titleOf(governance, duty))}</b>
          <span class={duty.missed ? 'wait' : undefined}>
            {(duty.missed ? words.overdue : words.due)(visit.deadline(duty.due))}
          </span>
          {mayFile(visit, duty.party) ? (
            <p class="acts">
              <a class="btn" href={filingPath(duty)}>
                {words.form.title}
              </a>
            </p>
          ) : (
            !visit.isPast && <span>{words.whoFiles}</span>
          )}
        </li>
      ))}
    </ul>
  );
}

function Filed({ visit, governance, rows }: Seen & { readonly rows: readonly ReportRow[] }) {
  const { reports: words } = visit.words.custody;
  return (
    <ul class="news">
      {rows.map((row) => (
        <li>
          <b>
            {visit.name(row.party)}: {titleOf(governance, row)}
          </b>
          <span>{words.filedBy(visit.name(row.by), visit.say.dayAndTime(row.at), row.late)}</span>
          <Written>{row.statement}</Written>
        </li>
      ))}
    </ul>
  );
}

export function ReportsPage({
  duties,
  filed,
  ...seen
}: Seen & { readonly duties: readonly DutyRow[]; readonly filed: Page<ReportRow> }) {
  const { visit } = seen;
  const { reports: words } = visit.words.custody;
  return (
    <>
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="quote">{words.lead}</p>
      <div class="two">
        <section>
          <h2>{words.dueTitle}</h2>
          {duties.length === 0 ? <p>{words.noneDue}</p> : <Due {...seen} duties={duties} />}
        </section>
        <section>
          <h2>{words.filedTitle}</h2>
          {filed.rows.length === 0 ? <p>{words.noneFiled}</p> : <Filed {...seen} rows={filed.rows} />}
          <NextPage visit={visit} page={filed} />
        </section>
      </div>
    </>
  );
}

/**
 * The reports section of a party's page. Undefined if the party has none due or filed, or the reader may not see them.
 */
export async function reportsOfParty(visit: Visit, party: string) {
  if (!maySee(visit.viewer, ['community', { party }])) return undefined;
  const [tables, governance] = [await visit.read(accounts), await visit.read(protocolStatus)];
  const duties = dutiesOf(tables, party, MOST_DUTIES);
  const hasFiled = reportsShown(tables, visit.viewer, { party, limit: 1 }).rows.length > 0;
  const { reports: words } = visit.words.custody;
  return duties.length === 0 && !hasFiled ? undefined : (
    <section>
      <h2>{words.title}</h2>
      <Due visit={visit} governance={governance} duties={duties} />
      {hasFiled && (
        <p>
          <a href={visit.to(`/reports?party=${party}`)}>{words.read}</a>
        </p>
      )}
    </section>
  );
}
