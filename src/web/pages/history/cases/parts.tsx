// Pieces that several pages about cases share.
import { listSpeakersForParty } from '#history/cases';
import { isOurPartyInView, isActiveParty } from '#community';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { Field } from '#web/kit/form.tsx';
import { privateBuyersPartyId } from '#web/pages/custody/recorded-handovers/handover-options.ts';
import type { Visit } from '#web/visit.ts';
import { InvitationForm } from '#web/pages/community/parties/invitation-form.tsx';

/** Says who can read a statement. Private buyers share one entry, which nobody can be invited to. */
export function describeReaders(visit: Visit, parties: readonly string[]): string {
  const { viewer, people, words, say } = visit;
  const isOutside = (id: string): boolean => !!people.party.get(id) && !isOurPartyInView(people)(id);
  const others = parties.filter(
    (id) => isOutside(id) && !viewer.parties.includes(id) && id !== privateBuyersPartyId(visit),
  );
  const { hint, alsoReadBy } = words.cases.statement;
  return others.length === 0 ? hint : alsoReadBy({ parties: say.list(others.map((id) => visit.name(id))) });
}

interface StatementProps {
  readonly visit: Visit;
  readonly label: string;
  readonly parties: readonly string[];
}

export function StatementFields({ visit, label, parties }: StatementProps) {
  const { statement } = visit.words.cases;
  return (
    <>
      <Field visit={visit} name="statement" label={label} hint={describeReaders(visit, parties)} rows={5} required />
      <EvidenceUploadField visit={visit} label={statement.file} to="/cases/evidence" />
    </>
  );
}

/** The outside parties for which nobody can speak, because they have no representative. */
function listUnrepresented({ viewer, people, now, isPast }: Visit, parties: readonly string[]): string[] {
  if (isPast || !viewer.member) return [];
  return parties.filter((id) => {
    const party = people.party.get(id);
    return (
      !!party &&
      isActiveParty(party) &&
      !isOurPartyInView(people)(id) &&
      listSpeakersForParty(id, people, now).length === 0
    );
  });
}

/** The unrepresented parties that the reader can invite. Private buyers share one entry, and so cannot be. */
export const listPartiesToInvite = (visit: Visit, parties: readonly string[]): string[] =>
  visit.viewer.roles.includes('steward')
    ? listUnrepresented(visit, parties).filter((party) => party !== privateBuyersPartyId(visit))
    : [];

/** Says why a party to a dispute cannot answer, and lets a steward invite it. */
export function UnrepresentedParties({
  visit,
  parties,
}: {
  readonly visit: Visit;
  readonly parties: readonly string[];
}) {
  const { invite } = visit.words.cases;
  const invitable = listPartiesToInvite(visit, parties);
  return (
    <>
      {listUnrepresented(visit, parties).map((party) =>
        party === privateBuyersPartyId(visit) ? (
          <p class="soft dispute-note">{invite.shared}</p>
        ) : (
          <>
            <p class="dispute-note">
              {invite.absent({ party: visit.name(party) })}. {!invitable.includes(party) && invite.stewardsOnly}
            </p>
            {invitable.includes(party) && <InvitationForm visit={visit} party={party} />}
          </>
        ),
      )}
    </>
  );
}
