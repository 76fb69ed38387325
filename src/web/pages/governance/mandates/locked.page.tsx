// Gates and barriers: all that is locked now, the way to the gate check and the map, and what was locked before.
import type { CustodyTables, HoldRow } from '#custody';
import { describeHold } from '#web/kit/hold-words.ts';
import { mayPropose, newProposalPath } from '../proposals/proposing/links.ts';
import { maySee } from '#kernel';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeBarrierScope, describeBarrierState, isInForce } from './barriers.page.tsx';
import { RatificationStatus, type EmergencyDecision, type MandateRow } from './ratification.tsx';

export type EmergencyListItem = EmergencyDecision & { readonly title: string };

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  readonly holds: readonly HoldRow[];
  readonly barriers: readonly MandateRow<'barrier'>[];
  /** Protocols adopted in an emergency and not yet ratified. A decision that raised a barrier is listed as that barrier. */
  readonly decisions: readonly EmergencyListItem[];
  /** Emergency decisions that await ratification but lock nothing. */
  readonly awaiting: readonly EmergencyListItem[];
  readonly earlierBarriers: Page<MandateRow<'barrier'>>;
  readonly earlierDecisions: Page<EmergencyListItem>;
  readonly hasProtocols: boolean;
}

function BarrierItem({ barrier, ...props }: Props & { readonly barrier: MandateRow<'barrier'> }) {
  const { visit } = props;
  return (
    <ListItem
      title={barrier.title}
      href={visit.to(`/barriers/${barrier.key}`)}
      detail={`${describeBarrierState(visit, barrier)} ${describeBarrierScope(props, barrier)}`}
    >
      {isInForce(visit, barrier) && <Badge tone="good">{visit.words.network.locked.barrier}</Badge>}
    </ListItem>
  );
}

const DecisionItem = ({ visit, decision }: { readonly visit: Visit; readonly decision: EmergencyListItem }) => (
  <ListItem
    title={decision.title}
    href={visit.to(`/proposals/${decision.key}`)}
    detail={<RatificationStatus visit={visit} decision={decision} />}
  />
);

function LockedNow(props: Props) {
  const { visit, holds, barriers, decisions } = props;
  const { locked } = visit.words.network;
  return (
    <Section title={locked.now}>
      <List>
        {holds.map((hold) => (
          <ListItem
            title={locked.lotsAt({ place: hold.location })}
            href={`${visit.to(`/incidents/${hold.incident}`)}#hold`}
            detail={describeHold(visit, hold)}
          >
            <Badge tone="good">{locked.hold}</Badge>
          </ListItem>
        ))}
        {barriers.map((barrier) => (
          <BarrierItem {...props} barrier={barrier} />
        ))}
        {decisions.map((decision) => (
          <DecisionItem visit={visit} decision={decision} />
        ))}
      </List>
    </Section>
  );
}

const AwaitingRatification = ({ visit, awaiting }: Props) => (
  <Section title={visit.words.network.locked.awaiting}>
    <List>
      {awaiting.map((decision) => (
        <DecisionItem visit={visit} decision={decision} />
      ))}
    </List>
  </Section>
);

function Earlier(props: Props) {
  const { visit, earlierBarriers: barriers, earlierDecisions: decisions } = props;
  const { network, defence } = visit.words;
  return (
    <>
      {(barriers.rows.length > 0 || barriers.next !== undefined) && (
        <Section title={network.locked.earlierBarriers}>
          <List>
            {barriers.rows.map((barrier) => (
              <BarrierItem {...props} barrier={barrier} />
            ))}
          </List>
          <Pager visit={visit} next={barriers.next} label={defence.older} class="foot" />
        </Section>
      )}
      {(decisions.rows.length > 0 || decisions.next !== undefined) && (
        <Section id="decisions" title={network.locked.earlierDecisions}>
          <List>
            {decisions.rows.map((decision) => (
              <DecisionItem visit={visit} decision={decision} />
            ))}
          </List>
          <Pager
            visit={visit}
            next={decisions.next}
            param="decisions"
            anchor="decisions"
            label={defence.older}
            class="foot"
          />
        </Section>
      )}
    </>
  );
}

function Gates({ visit }: Props) {
  const { gates, check, title, locked } = visit.words.network;
  return (
    <Section title={gates.title}>
      <List>
        <ListItem title={check.title} href={visit.to('/network/gate')} detail={locked.aboutCheck} />
        <ListItem title={title} href={visit.to('/network')} detail={locked.aboutMap} />
      </List>
    </Section>
  );
}

function RaiseBarrierActions({ visit }: Props) {
  const { order, barriers } = visit.words.guardians;
  const proposal = newProposalPath({ kind: 'raise-barrier' });
  if (!visit.actsAs('guardian')) return <ButtonLink href={proposal}>{barriers.propose}</ButtonLink>;
  return (
    <>
      <ButtonLink href="/barriers/new">{order.title}</ButtonLink>
      <More visit={visit}>
        <a href={proposal}>{barriers.propose}</a>
      </More>
    </>
  );
}

export function LockedPage(props: Props) {
  const { visit, holds, barriers, decisions, hasProtocols } = props;
  const { locked } = visit.words.network;
  const isInside = maySee(visit.viewer, ['community']);
  const inForce = [
    holds.length > 0 && locked.holds({ count: holds.length }),
    barriers.length > 0 && locked.barriers({ count: barriers.length }),
    decisions.length > 0 && locked.decisions({ count: decisions.length }),
  ].filter((one) => one !== false);
  const count = holds.length + barriers.length + decisions.length;
  // Only members are told of holds, so nobody else can be told that there is none.
  const none = isInside ? locked.none : locked.noBarrier;
  const detail = (
    <>
      {locked.about} {hasProtocols && <Phrase of={locked.protocols({ link: linkTo(visit.to('/protocols')) })} />}
    </>
  );
  return (
    <>
      <Headline detail={detail} actions={mayPropose(visit) && <RaiseBarrierActions {...props} />}>
        {count === 0 ? none : <Phrase of={locked.inForce({ what: visit.say.list(inForce), count })} />}
      </Headline>
      <div class="two">
        <div>
          {count > 0 && <LockedNow {...props} />}
          {props.awaiting.length > 0 && <AwaitingRatification {...props} />}
          <Earlier {...props} />
        </div>
        {isInside && <Gates {...props} />}
      </div>
    </>
  );
}
