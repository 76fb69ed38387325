// The page of a barrier: what it blocks, until when, and how members can lift or ratify it.
import type { RuleResults } from '#web/pages/chronicle/dashboards/rule-results.tsx';
import type { CustodyTables } from '#custody';
import { materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { readsCommunity } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { UserText, UserTitle } from '#web/kit/written.tsx';
import { isAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { mayPropose, newProposalPath } from '../proposals/proposing/links.ts';
import { RatificationStatus, type MandateRow, type EmergencyDecision } from './ratification.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { AskMembersButton } from '../proposals/council.tsx';
import type { VoteLine } from '../proposals/rule-votes.ts';
import { VoteLines } from '../proposals/vote-lines.tsx';
import { isLiftedForAWhile } from '#governance/mandates/mandates.queries.ts';

type Barrier = MandateRow<'barrier'>;

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export function describeBarrierScope({ visit, custody }: Props, barrier: Barrier): string {
  const { words, say } = visit;
  const { barriers } = words.guardians;
  const { materials, parties, exceptions } = barrier.scope;
  const formatNames = (ids: readonly string[]): string => say.list(ids.map((id) => visit.name(id)));
  const goods =
    materials === 'all' ? undefined : say.list(materials.map((code) => materialInSentence(visit, custody, code)));
  return [
    words.network.locked.scope({
      isInForce: isInForce(visit, barrier),
      goods,
      parties: parties === 'all-external' ? undefined : formatNames(parties),
    }),
    ...(exceptions.length > 0 ? [barriers.except({ names: formatNames(exceptions) })] : []),
  ].join(' ');
}

export const isInForce = ({ now }: Visit, { state, until }: Barrier): boolean => state === 'raised' && now < until;

export function describeBarrierState(visit: Visit, barrier: Barrier): string {
  const { state, until, liftedBy, liftedUntil } = barrier;
  const { barriers } = visit.words.guardians;
  if (until <= visit.now && liftedBy === null && !isAnnulled(visit.governance, barrier.key))
    return visit.words.network.locked.expired({ when: visit.say.end.moment(until) });
  if (state === 'raised') return barriers.stands({ until: visit.formatDeadline(until) });
  if (liftedBy === null) return barriers.annulled;
  return liftedUntil && isLiftedForAWhile(barrier, visit.now)
    ? barriers.liftedUntil({ until: visit.formatDeadline(liftedUntil) })
    : barriers.lifted;
}

export function BarrierPage({
  barrier,
  decisions,
  votes,
  results,
  ...props
}: Props & {
  readonly barrier: Barrier;
  readonly votes: readonly VoteLine[];
  readonly results: RuleResults;
  /** Those that raised or lifted it in an emergency. */
  readonly decisions: readonly EmergencyDecision[];
}) {
  const { visit } = props;
  const { barriers, order } = visit.words.guardians;
  const { key, title, reasons, until } = barrier;
  const ending = { kind: 'lift-barrier', barrier: key };
  const ifRatified =
    visit.now < until && barrier.ifRatified !== null && barrier.ifRatified > until && barrier.ifRatified;
  return (
    <div class="procedure">
      <Headline
        detail={<b>{describeBarrierState(visit, barrier)}</b>}
        actions={
          isInForce(visit, barrier) &&
          mayPropose(visit) && [
            <ButtonLink variant="secondary" href={newProposalPath(ending)}>
              {barriers.lift}
            </ButtonLink>,
            barrier.decidedBy === 'council' && <AskMembersButton visit={visit} ending={ending} />,
          ]
        }
      >
        <b>
          <UserTitle>{title}</UserTitle>
        </b>
      </Headline>
      <section>
        <p>{describeBarrierScope(props, barrier)}</p>
        <p>
          {order.fields.transit.label}: {order.fields.transit.options[barrier.transit]}.
        </p>
        <UserText class="quote">{visit.words.people.said({ text: reasons })}</UserText>
        <p class="foot">
          <span>
            <VoteLines visit={visit} lines={votes} />
          </span>
          {isInForce(visit, barrier) && readsCommunity(visit.viewer) && (
            <a href={visit.to('/network')}>{visit.words.network.onTheMap}</a>
          )}
        </p>
      </section>
      {results.working}
      {decisions.map((decision) => (
        <section>
          <p>
            <RatificationStatus visit={visit} decision={decision} />
          </p>
          {decision.key === key && !decision.isOvertaken && ifRatified && (
            <p class="soft rest">{barriers.ifRatified({ until: visit.formatDeadline(ifRatified) })}</p>
          )}
        </section>
      ))}
      {results.folds}
    </div>
  );
}
