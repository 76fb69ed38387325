// The sections of a proposal's page for the inspection of its roll and for provisional ballots.
import { maySee } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { pollingView } from '#governance/paper-votes/paper-votes.view.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';
import { currentVoteKey, type ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { describeInspectionStage } from './objections.page.tsx';
import { requiresRollInspection, objectionsPath, objectionFormPath, loadOpenRoll } from './open-roll.ts';
import { ClaimText } from './provisional.page.tsx';
import { loadOwnProvisionalClaim, provisionalPath } from './provisional.ts';

/**
 * Whether the reader is an applicant, member or former member. Buyers and other outsiders are not invited to claim a
 * vote.
 */
const hasMemberRecord = ({ people, viewer }: Visit): boolean => people.member.get(viewer.person ?? '') !== undefined;

export async function renderRollInspection(visit: Visit, row: ProposalRow, { freeze }: AllowedProposalActions) {
  const { viewer, isPast } = visit;
  const { person = '' } = viewer;
  const isMember = maySee(viewer, ['community']);
  if (!isMember && !hasMemberRecord(visit)) return null;
  const words = visit.words.polling.roll;
  const { stage, objections, includes } = await loadOpenRoll(visit, row);
  const isDue = requiresRollInspection(visit, row);
  if (isMember ? !isDue && objections.length === 0 : !isDue || stage.is !== 'open') return null;
  const mayOpen = !isPast && isDue && stage.is === 'unopened' && (freeze || viewer.roles.includes('steward'));
  const isLeftOff = stage.is === 'open' && !includes(person) && hasMemberRecord(visit);
  const own = objections.findLast(({ by, person: about }) => by === person && about === person);
  return (
    <Section class="procedure" title={words.title}>
      <p>{describeInspectionStage(visit, stage)}</p>
      {isLeftOff && !own && (
        <p>
          <b>{words.youAreNot}</b>
        </p>
      )}
      {own && (
        <p>
          {words.yours} {words.state[own.state]}
        </p>
      )}
      <div class="acts">
        {mayOpen && <ButtonLink href={`/proposals/${row.key}/provisional-roll/opening`}>{words.open.title}</ButtonLink>}
        {isLeftOff && !own && !isPast && (
          <ButtonLink href={objectionFormPath(row.key, person)}>{words.object.title}</ButtonLink>
        )}
        {isMember && stage.is !== 'unopened' && (
          <ButtonLink variant="secondary" href={visit.to(objectionsPath(row.key))}>
            {objections.length === 0
              ? words.inspect
              : words.seeObjections({ count: visit.say.number(objections.length) })}
          </ButtonLink>
        )}
      </div>
    </Section>
  );
}

export async function renderProvisionalBallots(visit: Visit, row: ProposalRow) {
  if (row.frozenAt === null || visit.viewer.person === undefined) return null;
  const words = visit.words.polling.provisional;
  const { mayCast, claim } = await loadOwnProvisionalClaim(visit, row);
  const isSteward = visit.viewer.roles.includes('steward');
  const claims = isSteward ? (await visit.read(pollingView)).claim.count({ vote: currentVoteKey(row) }) : 0;
  const isOffered = mayCast && hasMemberRecord(visit);
  if (!claim && !isOffered && claims === 0) return null;
  return (
    <Section class="procedure" title={words.title}>
      {claim ? <ClaimText visit={visit} claim={claim} /> : isOffered && <p>{words.how}</p>}
      <div class="acts">
        {mayCast && (
          <ButtonLink variant="secondary" href={provisionalPath(row.key)}>
            {claim ? words.change : words.link}
          </ButtonLink>
        )}
        {claims > 0 && (
          <ButtonLink variant="secondary" href={visit.to(`/proposals/${row.key}/claims`)}>
            {words.claims({ count: visit.say.number(claims) })}
          </ButtonLink>
        )}
      </div>
    </Section>
  );
}
