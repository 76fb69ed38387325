// The section of a proposal's page that lists its vetoes and links guardians to the veto form.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { Visit } from '#web/visit.ts';
import { replacedRoleOf } from '#governance/proposal-state/measure.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

export function VetoesSection({ visit, row }: { readonly visit: Visit; readonly row: ProposalRow }) {
  const { viewer } = visit;
  const { guardians } = visit.words;
  const vetoes = row.vetoes ?? [];
  const until = row.state === 'timelocked' && !visit.isPast ? row.vetoUntil : null;
  const mayVeto =
    until !== null &&
    visit.now < until &&
    viewer.roles.includes('guardian') &&
    replacedRoleOf(row.measure) !== 'guardian' &&
    !vetoes.some(({ guardian }) => guardian === viewer.person);
  if (vetoes.length === 0 && !mayVeto) return null;
  return (
    <Section title={guardians.vetoes}>
      {vetoes.map(({ guardian, ground, reasons, at }) => (
        <div class="dispute-voice complains">
          <h3>{guardians.veto.fields.ground.options[ground]}</h3>
          <UserText>{reasons}</UserText>
          <p class="soft">{guardians.vetoedBy({ name: visit.name(guardian), when: visit.formatDayAndTime(at) })}</p>
        </div>
      ))}
      {mayVeto && (
        <>
          <p class="dispute-note">{guardians.vetoUntil({ deadline: visit.formatDeadline(until) })}</p>
          <div class="acts">
            <ButtonLink variant="secondary" href={`/proposals/${row.key}/veto`}>
              {guardians.veto.title}
            </ButtonLink>
          </div>
        </>
      )}
    </Section>
  );
}
