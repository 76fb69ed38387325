// The pages for barriers: what each one blocks, until when, and how members can lift or ratify it.
import type { BarrierScope, Transit } from '#community';
import type { CustodyTables } from '#custody';
import type { Page } from '#runtime';
import { materialInSentence } from '#custody/lots/pages/naming.ts';
import { seesAllDecisions } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { actsAsGuardian, mayPropose, newProposalPath } from '#governance/enactment/pages/guardian.ts';
import { MandateList, RatificationStatus, type MandateRow, type Mandates } from './mandates.page.tsx';

type Barrier = MandateRow<'barrier'>;

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export function describeBarrierScope({ visit, custody }: Props, barrier: Barrier): string {
  const { words, say } = visit;
  const { barriers } = words.guardians;
  const { materials, parties, exceptions } = barrier.scope as BarrierScope;
  const formatNames = (ids: readonly string[]): string => say.list(ids.map((id) => visit.name(id)));
  return [
    materials === 'all'
      ? barriers.allMaterials
      : barriers.materials({ names: say.list(materials.map((code) => materialInSentence(visit, custody, code))) }),
    parties === 'all-external' ? barriers.allOutsiders : barriers.parties({ names: formatNames(parties) }),
    ...(exceptions.length > 0 ? [barriers.except({ names: formatNames(exceptions) })] : []),
  ].join(' ');
}

function describeBarrierState(visit: Visit, { state, until, liftedUntil }: Barrier): string {
  const { barriers } = visit.words.guardians;
  if (until <= visit.now && state !== 'lifted') return barriers.ended({ when: visit.formatDeadline(until) });
  if (state === 'raised') return barriers.stands({ until: visit.formatDeadline(until) });
  const returns = liftedUntil !== null && liftedUntil < until && visit.now < liftedUntil;
  return returns ? barriers.liftedUntil({ until: visit.formatDeadline(liftedUntil) }) : barriers.lifted;
}

/** Links to order or propose a barrier, depending on what the reader may do. */
export function RaiseBarrierLinks({ visit }: Pick<Props, 'visit'>) {
  const { barriers, order } = visit.words.guardians;
  const isGuardian = actsAsGuardian(visit);
  return (
    <>
      {isGuardian && <ButtonLink href="/barriers/new">{order.title}</ButtonLink>}
      {mayPropose(visit) && (
        <ButtonLink variant={isGuardian ? 'secondary' : 'primary'} href={newProposalPath({ kind: 'raise-barrier' })}>
          {barriers.propose}
        </ButtonLink>
      )}
    </>
  );
}

export function BarriersPage({ page, ...props }: Props & { readonly page: Page<Barrier> }) {
  const { visit } = props;
  return (
    <MandateList
      visit={visit}
      text={visit.words.guardians.barriers}
      page={page}
      acts={<RaiseBarrierLinks visit={visit} />}
    >
      {(barrier) => (
        <>
          <h2>
            <a href={visit.to(`/barriers/${barrier.key}`)}>{barrier.title}</a>
          </h2>
          <p>
            <b>{describeBarrierState(visit, barrier)}</b> {describeBarrierScope(props, barrier)}
          </p>
        </>
      )}
    </MandateList>
  );
}

export function BarrierPage({
  barrier,
  mandates,
  ...props
}: Props & { readonly barrier: Barrier; readonly mandates: Mandates }) {
  const { visit } = props;
  const { barriers, order } = visit.words.guardians;
  const { key, title, reasons, orderedBy, raisedAt, liftedBy, state, until } = barrier;
  const decisions = [key, liftedBy].flatMap((id) => (id === null ? [] : (mandates.decision.get(id) ?? [])));
  return (
    <div class="slim procedure">
      <p class="when">
        <a href={visit.to('/barriers')}>{barriers.title}</a>
      </p>
      <h1>
        <b>{title}</b>
      </h1>
      <p class="big">{describeBarrierState(visit, barrier)}</p>
      <section>
        <p>{describeBarrierScope(props, barrier)}</p>
        <p>
          {order.fields.transit.label}: {order.fields.transit.options[barrier.transit as Transit]}.
        </p>
        <UserText class="quote">{visit.words.people.said({ text: reasons })}</UserText>
        <p class="foot">
          {orderedBy !== null
            ? barriers.byGuardian({ name: visit.name(orderedBy), when: visit.formatDayAndTime(raisedAt) })
            : seesAllDecisions(visit.viewer) && (
                <a href={visit.to(`/proposals/${key}`)}>
                  {barriers.byVote({ when: visit.formatDayAndTime(raisedAt) })}
                </a>
              )}
          {liftedBy !== null && seesAllDecisions(visit.viewer) && (
            <a href={visit.to(`/proposals/${liftedBy}`)}>{barriers.liftingVote}</a>
          )}
          {state === 'raised' && visit.now < until && visit.viewer.member && (
            <a href={visit.to('/network')}>{visit.words.network.onTheMap}</a>
          )}
        </p>
        {state === 'raised' && visit.now < until && mayPropose(visit) && (
          <div class="acts">
            <ButtonLink variant="secondary" href={newProposalPath({ kind: 'lift-barrier', barrier: key })}>
              {barriers.lift}
            </ButtonLink>
          </div>
        )}
      </section>
      {decisions.map((decision) => (
        <section>
          <RatificationStatus visit={visit} decision={decision} />
          {decision.key === key && barrier.ifRatified !== null && barrier.ifRatified > until && visit.now < until && (
            <p class="soft rest">{barriers.ifRatified({ until: visit.formatDeadline(barrier.ifRatified) })}</p>
          )}
        </section>
      ))}
    </div>
  );
}
