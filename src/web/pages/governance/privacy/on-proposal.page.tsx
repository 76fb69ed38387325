// The trustees section on the page of a proposal with a sealed vote. It shows who has offered a key and, after the vote
// closes, who has released theirs.
import { USUAL_PRIVACY } from '#community';
import { maySee } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { loadOfferedKeys, makeKeyPath, releaseKeyPath, loadVoteTrustees, willBeSealed } from './keys.ts';

/** How many trustees the charter requires for a sealed vote on this proposal. */
export const requiredTrustees = ({ community }: Visit, { kind }: ProposalRow): number =>
  kind === 'change-rules' ? 0 : (community?.rules.privacy ?? USUAL_PRIVACY).trustees;

/** Where the charter requires no trustees, this link is all that shows of them until somebody has offered a key. */
export async function renderFirstTrusteeLink(visit: Visit, row: ProposalRow) {
  const mayOffer = row.state === 'deliberation' && visit.viewer.member && !visit.isPast && willBeSealed(visit, row);
  if (!mayOffer || requiredTrustees(visit, row) > 0 || (await loadOfferedKeys(visit, row)).length > 0) return null;
  return <a href={makeKeyPath(row.key)}>{visit.words.polling.trustees.make.title}</a>;
}

async function renderKeyOffers(visit: Visit, row: ProposalRow) {
  const { viewer, say } = visit;
  if (!maySee(viewer, ['community']) || !willBeSealed(visit, row)) return null;
  const words = visit.words.polling.trustees;
  const offered = (await loadOfferedKeys(visit, row)).map(({ trustee }) => trustee);
  const hasKey = offered.includes(viewer.person ?? '');
  const required = requiredTrustees(visit, row);
  if (required === 0 && offered.length === 0) return null;
  return (
    <Section class="procedure" title={words.title}>
      <p>{required === 0 ? words.optional : words.required({ count: say.number(required + 1) })}</p>
      <p class="soft">
        {offered.length === 0
          ? words.noOffers
          : words.offered({ names: say.list(offered.map((one) => visit.name(one))) })}
      </p>
      {viewer.member && !visit.isPast && (
        <div class="acts">
          <ButtonLink variant="secondary" href={makeKeyPath(row.key)}>
            {hasKey ? words.makeAnother : words.make.title}
          </ButtonLink>
        </div>
      )}
    </Section>
  );
}

export async function renderTrusteesSection(visit: Visit, row: ProposalRow) {
  if (row.state === 'deliberation') return renderKeyOffers(visit, row);
  if (row.sealing === null) return null;
  const { viewer, say } = visit;
  const words = visit.words.polling.trustees;
  const trustees = await loadVoteTrustees(visit, row);
  if (trustees.length === 0) return null;
  const until = row.state === 'unsealing' ? row.unsealingUntil : null;
  const own = trustees.find(({ trustee }) => trustee === viewer.person);
  const isMyTurn = until !== null && own?.hasReleased === false && !visit.isPast;
  return (
    <Section class={isMyTurn ? 'procedure yours' : 'procedure'} title={words.title}>
      <p>
        {words.threshold({ needed: say.number(row.sealing.threshold), total: say.number(trustees.length) })}{' '}
        {until === null
          ? own && row.outcome === null && words.keepYours
          : words.until({ deadline: visit.formatDeadline(until) })}
      </p>
      {maySee(viewer, ['community']) && (
        <ul class="news">
          {trustees.map(({ trustee, hasReleased }) => (
            <li>
              {visit.nameNotingIfLeft(trustee)}
              {hasReleased && <span>{words.released}</span>}
            </li>
          ))}
        </ul>
      )}
      {isMyTurn && (
        <div class="acts">
          <ButtonLink href={releaseKeyPath(row.key)}>{words.release.title}</ButtonLink>
        </div>
      )}
    </Section>
  );
}
