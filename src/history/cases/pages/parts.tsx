// Pieces that several pages about cases share.
import { isOurPartyInView, listSpeakersForParty, type CaseRow } from '../index.ts';
import { isActiveParty } from '#community';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { privateBuyersPartyId } from '#custody/sales/pages/sale-options.ts';
import { appointmentEndOptions, DEFAULT_TERM_INDEX } from '#community/parties/pages/parties.ts';
import type { Visit } from '#web/visit.ts';
import { describeSubject, type SubjectTables } from './subject.ts';

export function StatementFields({ visit, label }: { readonly visit: Visit; readonly label: string }) {
  const { statement } = visit.words.cases;
  return (
    <>
      <Field visit={visit} name="statement" label={label} hint={statement.hint} rows={5} required />
      <EvidenceUploadField visit={visit} label={statement.file} to="/cases/evidence" />
    </>
  );
}

interface ListProps {
  readonly visit: Visit;
  readonly tables: SubjectTables;
  readonly rows: readonly CaseRow[];
}

export function CaseListItems({ visit, tables, rows }: ListProps) {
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
 * Lists the outside parties that have no representative. They cannot give a statement until a steward invites somebody
 * to represent them.
 * The invitation does not grant the right to answer offers. With that right, keepers could no longer record a sale to
 * the party in one step.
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
  const hasNoRepresentative = (id: string): boolean => {
    const party = people.party.get(id);
    return (
      !!party &&
      isActiveParty(party) &&
      !isOurPartyInView(people)(id) &&
      listSpeakersForParty(id, people, now).length === 0
    );
  };
  if (isPast || !viewer.member) return null;
  return (
    <>
      {parties.filter(hasNoRepresentative).map((party) =>
        party === privateBuyersPartyId(visit) ? (
          <p class="soft">{invite.shared}</p>
        ) : viewer.roles.includes('steward') ? (
          <PostForm action={`/parties/${party}/invitations`}>
            <p>
              {invite.absent({ party: visit.name(party) })} {invite.gives}
            </p>
            <input type="hidden" name="scope[]" value="requests" />
            <input type="hidden" name="until" value={appointmentEndOptions(now)[DEFAULT_TERM_INDEX]} />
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
