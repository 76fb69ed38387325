// The disputes section of a proposal's page: existing disputes, who would rule on a new one, and a link to open it.
import { disputesView, isVotingOpen, type DisputeRow, type Irregularity, type ProposalRow } from '#governance';
import { disputableUntil, isAboutReader } from '../../proposals/pages/state.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import {
  findEligibleArbiters,
  disputesAbout,
  findOwnDisputeClaim,
  disputePathOf,
  disputeStageOf,
  whyCannotDispute,
} from './dispute.ts';

interface Props {
  readonly visit: Visit;
  readonly vote: ProposalRow;
}

/** Each person can dispute a vote only once, so tell them beforehand who would hear the dispute. */
export function WhoWouldRule({ visit, vote }: Props) {
  const { bench: words } = visit.words.disputes;
  const bench = findEligibleArbiters(visit, vote);
  if (!bench)
    return (
      <>
        <p>
          <b>{words.nobody}</b> {words.instead}
        </p>
        {visit.viewer.member && (
          <p>
            <a href="/proposals/new?kind=grant-role&role=arbiter">{words.elect}</a>
          </p>
        )}
      </>
    );
  const names = bench.candidates.flatMap((person) => visit.nameOf(person) ?? []);
  return (
    <p>
      {words[bench.office]} {names.length > 0 && words.among({ names: visit.say.list(names) })}
    </p>
  );
}

function OpenDisputeOffer({ visit, vote }: Props) {
  const { words, viewer } = visit;
  if (!viewer.member && !isAboutReader(visit, vote) && viewer.person !== vote.proposer)
    return <p>{words.disputes.whoCan}</p>;
  return (
    <>
      <WhoWouldRule visit={visit} vote={vote} />
      {findEligibleArbiters(visit, vote) && (
        <div class="acts">
          <ButtonLink href={`/proposals/${vote.key}/dispute`}>{words.disputes.open.title}</ButtonLink>
        </div>
      )}
    </>
  );
}

function DisputeListItem({ visit, vote, dispute }: Props & { readonly dispute: DisputeRow }) {
  const { disputes: words } = visit.words;
  return (
    <li>
      <a href={visit.to(disputePathOf(dispute))}>
        {words.open.fields.irregularity.options[dispute.irregularity as Irregularity]}
      </a>
      <span>
        {visit.name(dispute.by)}, {visit.say.day(dispute.openedAt)} · {words.stage[disputeStageOf(dispute, vote)].name}
      </span>
    </li>
  );
}

export async function renderProposalDisputes(visit: Visit, vote: ProposalRow) {
  if (vote.round === 0 || (vote.round === 1 && isVotingOpen(vote))) return null;
  const { disputes: words } = visit.words;
  const tables = await visit.read(disputesView);
  const own = findOwnDisputeClaim(visit, tables, vote.key, vote.round);
  const listed = visit.viewer.member ? disputesAbout(tables, vote.key) : [];
  const isOffered = !visit.isPast && !own && disputableUntil(visit, vote) !== null;
  const closed = own ? undefined : whyCannotDispute(visit, vote);
  if (listed.length === 0 && !own && !isOffered && !closed) return null;
  return (
    <Section id="disputes" title={listed.length > 0 || !isOffered ? words.title : words.question}>
      {listed.length > 0 && (
        <ul class="news">
          {listed.map((dispute) => (
            <DisputeListItem visit={visit} vote={vote} dispute={dispute} />
          ))}
        </ul>
      )}
      {own && (
        <div class="acts">
          <ButtonLink variant="secondary" href={visit.to(disputePathOf(own))}>
            {words.yours}
          </ButtonLink>
        </div>
      )}
      {isOffered && <OpenDisputeOffer visit={visit} vote={vote} />}
      {closed && (
        <p>
          {words.closed[closed]} <a href={`${visit.to('/charter')}#contest`}>{words.closed.rule}</a>
        </p>
      )}
    </Section>
  );
}
