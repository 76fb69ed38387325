// The section of a protocol's page that lists its suspended clauses and lets a guardian suspend another.
import type { Clause } from '#community';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { clauseInWords } from '#web/kit/clause.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { SuspendedClause } from '#governance/protocol-status/protocol-status.tables.ts';
import { mayPropose, newProposalPath } from '../proposals/proposing/links.ts';

interface Props {
  readonly visit: Visit;
  /** A protocol in force. */
  readonly row: {
    readonly key: string;
    readonly clauses: readonly Clause[];
    readonly suspended: readonly SuspendedClause[];
  };
}

function ClauseSuspensionNotice({
  visit,
  row,
  clause,
  suspension,
}: Props & { readonly clause: Clause; readonly suspension: SuspendedClause }) {
  const { suspend, suspensions } = visit.words.guardians;
  const { until, by, ground } = suspension;
  return (
    <Section title={suspensions.until({ until: visit.formatDeadline(until) })}>
      <p class="big">{clauseInWords(visit, clause)}</p>
      <p>
        {suspend.fields.ground.options[ground]}. {suspensions.by({ name: visit.name(by) })}
      </p>
      {mayPropose(visit) && (
        <div class="acts">
          <ButtonLink
            variant="secondary"
            href={newProposalPath({ kind: 'ratify-suspension', protocol: row.key, clause: clause.id })}
          >
            {suspensions.extend}
          </ButtonLink>
        </div>
      )}
    </Section>
  );
}

/** @param suspendable the clauses that the reader can suspend now */
export function SuspensionsSection({ visit, row, suspendable }: Props & { readonly suspendable: readonly Clause[] }) {
  const { suspend, suspensions } = visit.words.guardians;
  const clauses = row.clauses.map((clause) => ({
    clause,
    suspension: row.suspended.find((one) => one.clause === clause.id),
  }));
  return (
    <>
      {clauses.map(
        ({ clause, suspension }) =>
          suspension && <ClauseSuspensionNotice visit={visit} row={row} clause={clause} suspension={suspension} />,
      )}
      {suspendable.length > 0 && (
        <section class="fold">
          <details>
            <summary>{suspensions.question}</summary>
            <p>{suspensions.who}</p>
            <ul class="news">
              {suspendable.map((clause) => (
                <li>
                  {clauseInWords(visit, clause)}
                  <div class="acts">
                    <ButtonLink variant="secondary" href={`/protocols/${row.key}/clauses/${clause.id}/suspension`}>
                      {suspend.title}
                    </ButtonLink>
                  </div>
                </li>
              ))}
            </ul>
          </details>
        </section>
      )}
    </>
  );
}
