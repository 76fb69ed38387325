// The list of gatherings, and the gatherings section of the Today page.
import type { VNode } from 'preact';
import { listUpcomingGatherings, gatheringsView, type GatheringDetails } from '../index.ts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

const MOST_ON_TODAY = 3;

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
    <ul class="news gatherings">
      {gatherings.map((one) => (
        <li>
          <a href={visit.to(`/gatherings/${one.key}`)}>{one.title}</a>
          {(one.state === 'on' || one.state === 'cancelled') && <b class={one.state}> {states[one.state]}</b>}
          <span>
            {formatGatheringTimes(visit, one)} · {one.where}
          </span>
          {one.state !== 'over' && one.announcements[0] && <span class="urgent">{one.announcements[0].text}</span>}
        </li>
      ))}
    </ul>
  );
}

export async function renderUpcomingGatheringsSection(visit: Visit): Promise<VNode | null> {
  const ahead = listUpcomingGatherings(await visit.read(gatheringsView), visit.now);
  const { title, list } = visit.words.gatherings;
  return ahead.length === 0 ? null : (
    <Section title={title}>
      <GatheringList visit={visit} gatherings={ahead.slice(0, MOST_ON_TODAY)} />
      <p class="foot">
        <a href={visit.to('/gatherings')}>{list.all}</a>
      </p>
    </Section>
  );
}

interface Props {
  readonly visit: Visit;
  readonly ahead: readonly GatheringDetails[];
  readonly all: Page<GatheringDetails>;
}

export function GatheringListPage({ visit, ahead, all }: Props) {
  const { title, list, plan } = visit.words.gatherings;
  const past = all.rows.filter(({ endsAt }) => endsAt <= visit.now);
  return (
    <div class="slim">
      <h1>
        <b>{title}</b>
      </h1>
      {visit.viewer.member && !visit.isPast ? (
        <p class="acts">
          <ButtonLink href="/gatherings/new">{plan.title}</ButtonLink>
        </p>
      ) : (
        <p class="soft">{list.whoCan}</p>
      )}
      <Section class="lead" title={list.ahead}>
        {ahead.length === 0 && <p class="soft">{list.none}</p>}
        <GatheringList visit={visit} gatherings={ahead} />
      </Section>
      {past.length > 0 && (
        <Section class="lead" title={list.past}>
          <GatheringList visit={visit} gatherings={past} />
        </Section>
      )}
      <Pager visit={visit} next={all.next} path="/gatherings" class="acts" button />
    </div>
  );
}
