// The network page: the map, the active barriers, and links for proposing a new one.
import { WaysToRaiseBarrier } from '#web/pages/governance/mandates/barrier-ways.tsx';
import { describeBarrierScope } from '#web/pages/governance/mandates/barriers.page.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { GatesSection } from './gates.tsx';
import { PlaceList } from './list.tsx';
import { NetworkMap } from './map.tsx';
import type { NetworkPageData } from './page-data.ts';
import { Headline } from '#web/kit/headline.tsx';

interface Props {
  readonly seen: NetworkPageData;
}

function ActiveBarriers({ seen }: Props) {
  const { visit, barriers } = seen;
  return barriers.map((barrier) => (
    <section class="net-barrier">
      <h2>
        <a href={visit.to(`/barriers/${barrier.key}`)}>{barrier.title}</a>
      </h2>
      <p>
        <b>{visit.words.guardians.barriers.stands({ until: visit.formatDeadline(barrier.until) })}</b>{' '}
        {describeBarrierScope(seen, barrier)}
      </p>
    </section>
  ));
}

function ProposeBarrierSection({ seen: { visit, custody, chosen } }: Props) {
  const { say, words } = visit;
  const { protect } = words.network;
  const places = say.list(chosen.map(({ name }) => name));
  const materials = [...new Set(chosen.flatMap(({ stored }) => stored.map(({ material }) => material)))];
  return (
    <Section id="protect" title={protect.title}>
      {chosen.length === 0 && <p>{protect.how}</p>}
      {chosen.length > 0 && materials.length === 0 && <p>{protect.nothing({ places })}</p>}
      {materials.length > 0 && (
        <>
          <p>
            {protect.stored({
              places,
              materials: say.list(materials.map((code) => materialInSentence(visit, custody, code))),
            })}
          </p>
          <p>
            <b>{protect.everywhere}</b>
          </p>
          <WaysToRaiseBarrier visit={visit} materials={materials} />
        </>
      )}
      {chosen.length > 0 && (
        <p class="foot">
          <a href={`${visit.to('/network')}#map`}>{protect.clear}</a>
        </p>
      )}
    </Section>
  );
}

function EmptyNetworkPage({ seen }: Props) {
  const { visit } = seen;
  const { network, custody } = visit.words;
  return (
    <Headline
      detail={network.noPlaces.how}
      actions={!visit.isPast && <ButtonLink href="/places#add">{custody.heaps.places.add}</ButtonLink>}
    >
      {network.noPlaces.title}
    </Headline>
  );
}

export function NetworkPage({ seen }: Props) {
  const { visit, all, barriers } = seen;
  const { network } = visit.words;
  if (all.size === 0) return <EmptyNetworkPage seen={seen} />;
  const loads = [...all.values()].reduce((sum, place) => sum + place.loads, 0) / 2;
  return (
    <>
      <Headline detail={<a href={visit.to('/barriers')}>{network.barriers({ count: barriers.length })}</a>}>
        {loads === 0 ? network.noLoads : network.moved({ count: loads, formatted: visit.say.number(loads) })}
      </Headline>
      <ErrorSummary visit={visit} labels={{ place: network.gates.place }} />
      <NetworkMap seen={seen} />
      <div class="two net-below">
        <div>
          <ActiveBarriers seen={seen} />
          <ProposeBarrierSection seen={seen} />
          <GatesSection seen={seen} />
        </div>
        <PlaceList seen={seen} />
      </div>
    </>
  );
}
