// On a proposal's page: the inspection of its roll, and provisional ballots.
import { pollingView, currentVoteKey, type AllowedProposalActions, type ProposalRow } from '#governance';
import { maySee } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { describeInspectionStage } from './objections.page.tsx';
import { requiresRollInspection, objectionsPath, objectionFormPath, openRollOf } from './open-roll.ts';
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
  const { stage, objections, includes } = await openRollOf(visit, row);
  const isDue = requiresRollInspection(visit, row);
  if (isMember ? !isDue && objections.length === 0 : !isDue || stage.is !== 'open') return null;
  const mayOpen = !isPast && isDue && stage.is === 'unopened' && (freeze || viewer.roles.includes('steward'));
  const isLeftOff = stage.is === 'open' && !includes(person) && hasMemberRecord(visit);
  const own = objections.findLast(({ by, person: about }) => by === person && about === person);
  return (
    <section class="procedure">
      <h2>{words.title}</h2>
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
        {mayOpen && (
          <a class="btn" href={`/proposals/${row.key}/provisional-roll/opening`}>
            {words.open.title}
          </a>
        )}
        {isLeftOff && !own && !isPast && (
          <a class="btn" href={objectionFormPath(row.key, person)}>
            {words.object.title}
          </a>
        )}
        {isMember && stage.is !== 'unopened' && (
          <a class="btn line" href={visit.to(objectionsPath(row.key))}>
            {objections.length === 0 ? words.inspect : words.seeObjections(visit.say.number(objections.length))}
          </a>
        )}
      </div>
    </section>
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
    <section class="procedure">
      <h2>{words.title}</h2>
      {claim ? <ClaimText visit={visit} claim={claim} /> : isOffered && <p>{words.how}</p>}
      <div class="acts">
        {mayCast && (
          <a class="btn line" href={provisionalPath(row.key)}>
            {claim ? words.change : words.link}
          </a>
        )}
        {claims > 0 && (
          <a class="btn line" href={visit.to(`/proposals/${row.key}/claims`)}>
            {words.claims(visit.say.number(claims))}
          </a>
        )}
      </div>
    </section>
  );
}
