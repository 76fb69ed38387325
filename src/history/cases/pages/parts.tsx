// Pieces that several pages about cases share.
import { isOurPartyInView, speakersOf, type CaseRow } from '../index.ts';
import { isActiveParty } from '#community';
import { Attachment } from '#web/kit/file.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { privateBuyersPartyId } from '#custody/sales/pages/sale-options.ts';
import { termEndsFrom, DEFAULT_TERM_INDEX } from '#community/parties/pages/parties.ts';
import type { Visit } from '#web/visit.ts';
import { describeSubject, type SubjectTables } from './subject.ts';

export function StatementFields({ visit, label }: { readonly visit: Visit; readonly label: string }) {
  const { statement } = visit.words.cases;
  return (
    <>
      <Field visit={visit} name="statement" label={label} hint={statement.hint} rows={5} required />
      <Attachment visit={visit} label={statement.file} to="/cases/evidence" />
    </>
  );
}

interface ListProps {
  readonly visit: Visit;
  readonly tables: SubjectTables;
  readonly rows: readonly CaseRow[];
}

export function CaseItems({ visit, tables, rows }: ListProps) {
  const { words, say } = visit;
  return (
    <>
      {rows.map((row) => (
        <li>
          <a href={visit.to(`/cases/${row.key}`)}>{describeSubject(visit, tables, row).title}</a>
          <span>
            <b>{words.cases.states[row.state]}.</b>{' '}
            {words.cases.broughtBy({ party: visit.name(row.party), day: say.day(row.openedAt) })}
          </span>
        </li>
      ))}
    </>
  );
}

/**
 * Lists outside parties with no representative, who cannot be heard until a steward invites them. The invitation omits
 * the right to answer offers, which would stop keepers from recording a sale to them in one step.
 */
export function UnrepresentedParties({
  visit,
  parties,
}: {
  readonly visit: Visit;
  readonly parties: readonly string[];
}) {
  const { viewer, people, now, isPast } = visit;
  const { invite } = visit.words.cases;
  const isAbsent = (id: string): boolean => {
    const party = people.party.get(id);
    return !!party && isActiveParty(party) && !isOurPartyInView(people)(id) && speakersOf(id, people, now).length === 0;
  };
  if (isPast || !viewer.member) return null;
  return (
    <>
      {parties.filter(isAbsent).map((party) =>
        party === privateBuyersPartyId(visit) ? (
          <p class="soft">{invite.shared}</p>
        ) : viewer.roles.includes('steward') ? (
          <PostForm action={`/parties/${party}/invitations`}>
            <p>
              {invite.absent({ party: visit.name(party) })} {invite.gives}
            </p>
            <input type="hidden" name="scope[]" value="requests" />
            <input type="hidden" name="until" value={termEndsFrom(now)[DEFAULT_TERM_INDEX]} />
            <div class="acts">
              <button class="btn line">{invite.act({ party: visit.name(party) })}</button>
            </div>
          </PostForm>
        ) : (
          <p>
            {invite.absent({ party: visit.name(party) })} {invite.stewardsOnly}
          </p>
        ),
      )}
    </>
  );
}
