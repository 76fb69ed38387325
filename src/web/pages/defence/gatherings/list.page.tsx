// The list of gatherings.
import { isUpcomingOrRunning, type GatheringDetails } from '#defence/gatherings';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { UserTitle } from '#web/kit/written.tsx';

/** For example `Saturday 20 January, 10:00 – 16:00`. */
export const formatGatheringTimes = ({ say }: Visit, { startsAt, endsAt }: GatheringDetails): string =>
  `${say.moment(startsAt)} – ${say.endOfPeriod(startsAt, endsAt)}`;

function GatheringList({
  visit,
  gatherings,
}: {
  readonly visit: Visit;
  readonly gatherings: readonly GatheringDetails[];
}) {
  const { states } = visit.words.gatherings;
  return (
    <List>
      {gatherings.map((one) => (
        <ListItem
          title={<UserTitle>{one.title}</UserTitle>}
          href={visit.to(`/gatherings/${one.key}`)}
          detail={
            <>
              {formatGatheringTimes(visit, one)} · {one.where}{' '}
              {one.state !== 'over' && one.announcements[0] && <b class="announced">{one.announcements[0].text}</b>}
            </>
          }
        >
          {(one.state === 'on' || one.state === 'cancelled') && (
            <Badge tone={one.state === 'on' ? 'good' : 'alarm'}>{states[one.state]}</Badge>
          )}
        </ListItem>
      ))}
    </List>
  );
}

interface Props {
  readonly visit: Visit;
  readonly ahead: readonly GatheringDetails[];
  readonly all: Page<GatheringDetails>;
}

export function GatheringListPage({ visit, ahead, all }: Props) {
  const { list, plan } = visit.words.gatherings;
  const mayPlan = visit.viewer.member && !visit.isPast;
  const past = all.rows.filter(({ endsAt }) => endsAt <= visit.now);
  return (
    <>
      <Headline detail={list.whoCan} actions={mayPlan && <ButtonLink href="/gatherings/new">{plan.title}</ButtonLink>}>
        <Phrase of={list.heading({ count: ahead.filter(isUpcomingOrRunning).length })} />
      </Headline>
      {ahead.length > 0 && (
        <section>
          <GatheringList visit={visit} gatherings={ahead} />
        </section>
      )}
      {past.length > 0 && (
        <Section title={list.past}>
          <GatheringList visit={visit} gatherings={past} />
        </Section>
      )}
      <Pager visit={visit} next={all.next} path="/gatherings" class="acts" button />
    </>
  );
}
