// Lists the protocols in force, the resolutions, and the protocols that have ended.
import type { Clause } from '#community';
import type { GovernanceTables, ProtocolTextRow } from '#governance';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { ProtocolStatus, type ProtocolRow } from './protocol-status.page.tsx';
import { describeProtocolEnd } from './protocol.page.tsx';
import type { RecentRefusals } from './recent-refusals.ts';

type ResolutionRow = NonNullable<ReturnType<GovernanceTables['resolution']['get']>>;

interface Props {
  readonly visit: Visit;
  readonly rows: readonly ProtocolRow[];
  readonly refusals: RecentRefusals | undefined;
  /** The last texts of protocols that are no longer in force. */
  readonly former: readonly ProtocolTextRow[];
  readonly resolutions: readonly ResolutionRow[];
}

export function ProtocolsPage({ visit, rows, refusals, former, resolutions }: Props) {
  const { protocols, propose, charter } = visit.words.decisions;
  const [first, rest] = protocols.headline({ count: rows.length });
  return (
    <>
      <h1>
        <b>{first}</b> {rest}
      </h1>
      {rows.length === 0 && <p class="big">{protocols.none}</p>}
      <div class="acts">
        {visit.viewer.member && !visit.isPast && <ButtonLink href="/proposals/new">{propose}</ButtonLink>}
        {visit.viewer.member && !visit.isPast && <a href="/adoption">{visit.words.adoption.title}</a>}
        <a href={visit.to('/charter')}>{charter}</a>
      </div>
      <div class="lead">
        {rows.map((row) => (
          <section>
            <h2>
              <a href={visit.to(`/protocols/${row.key}`)}>{row.title}</a>
            </h2>
            {(row.clauses as readonly Clause[]).length === 0 && <UserText class="big">{row.prose}</UserText>}
            {(row.clauses as readonly Clause[]).map((clause) => (
              <p class="big">{clauseInWords(visit, clause)}</p>
            ))}
            <ProtocolStatus visit={visit} row={row} refusals={refusals} />
          </section>
        ))}
        {rows.length > 0 && <SpreadsheetLink visit={visit} list="/protocols" />}
      </div>
      {resolutions.length > 0 && (
        <Section title={protocols.resolutions}>
          <p class="soft">{protocols.notEnforced}</p>
          <ul class="news">
            {resolutions.map(({ key, title, prose, adoptedAt }) => (
              <li>
                <a href={visit.to(`/proposals/${key}`)}>{title}</a>
                <span>{prose}</span>
                <span>{visit.say.day(adoptedAt)}</span>
              </li>
            ))}
          </ul>
          <SpreadsheetLink visit={visit} list="/resolutions" />
        </Section>
      )}
      {former.length > 0 && (
        <Section title={protocols.former}>
          <ul class="news">
            {former.map((text) => (
              <li>
                <a href={visit.to(`/protocols/${text.protocol}`)}>{text.title}</a>
                <span>{describeProtocolEnd(visit, text)}</span>
              </li>
            ))}
          </ul>
        </Section>
      )}
    </>
  );
}
