// Why an application was refused, and the appeal against that. For the applicant, and for the stewards who decide.
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';

export function RefusalOf({ visit, person }: { readonly visit: Visit; readonly person: string }) {
  const refusal = visit.people.refusal.get(person);
  const isApplicant = visit.viewer.person === person;
  if (!refusal || !(isApplicant || visit.actsAs('steward'))) return null;
  const { refusedBy, refusedYou, appealed } = visit.words.joining.members;
  const renderWords = (label: string, sealed: string) => (
    <>
      <p>{label}</p>
      <UserText class="quote">{visit.open(sealed)}</UserText>
    </>
  );
  const refused = isApplicant ? refusedYou : refusedBy({ name: visit.capitalisedName(refusal.by) });
  return (
    <>
      {renderWords(refused, refusal.reasons)}
      {refusal.appeal !== null && renderWords(appealed, refusal.appeal)}
    </>
  );
}
