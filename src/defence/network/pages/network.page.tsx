// The network page: the map, the active barriers, and links for proposing a new one.
import { BarrierWays } from '#governance/sessions/pages/mandates/barrier-ways.tsx';
import { scopeInWords } from '#governance/sessions/pages/mandates/barriers.page.tsx';
import { Mend } from '#web/kit/form.tsx';
import { stuffOf } from '#custody/lots/pages/naming.ts';
import { Gates } from './gates.tsx';
import { PlaceList } from './list.tsx';
import { NetworkMap } from './map.tsx';
import type { NetworkSeen } from './seen.ts';

interface Props {
  readonly seen: NetworkSeen;
}

function Standing({ seen }: Props) {
  const { visit, barriers } = seen;
  return barriers.map((barrier) => (
    <section class="net-barrier">
      <h2>
        <a href={visit.to(`/barriers/${barrier.key}`)}>{barrier.title}</a>
      </h2>
      <p>
        <b>{visit.words.guardians.barriers.stands(visit.deadline(barrier.until))}</b> {scopeInWords(seen, barrier)}
      </p>
    </section>
  ));
}

function Protect({ seen: { visit, custody, chosen } }: Props) {
  const { say, words } = visit;
  const { protect } = words.network;
  const places = say.list(chosen.map(({ name }) => name));
  const materials = [...new Set(chosen.flatMap(({ stored }) => stored.map(({ material }) => material)))];
  return (
    <section id="protect">
      <h2>{protect.title}</h2>
      {chosen.length === 0 && <p>{protect.how}</p>}
      {chosen.length > 0 && materials.length === 0 && <p>{protect.nothing(places)}</p>}
      {materials.length > 0 && (
        <>
          <p>{protect.stored(places, say.list(materials.map((code) => stuffOf(visit, custody, code))))}</p>
          <p>
            <b>{protect.everywhere}</b>
          </p>
          <BarrierWays visit={visit} materials={materials} />
        </>
      )}
      <p class="foot">
        {chosen.length > 0 && <a href={`${visit.to('/network')}#map`}>{protect.clear}</a>}
        <a href={visit.to('/barriers')}>{protect.all}</a>
      </p>
    </section>
  );
}

function NoPlaces({ seen }: Props) {
  const { visit } = seen;
  const { network, custody } = visit.words;
  return (
    <div class="slim">
      <h1>
        <b>{network.noPlaces.title}</b>
      </h1>
      <p class="big">{network.noPlaces.how}</p>
      <p class="acts">
        {!visit.isPast && (
          <a class="btn" href="/places#add">
            {custody.heaps.places.add}
          </a>
        )}
        <a href={visit.to('/network/gate')}>{network.check.title}</a>
        <a href={visit.to('/barriers')}>{network.protect.all}</a>
      </p>
      <Standing seen={seen} />
    </div>
  );
}

export function NetworkPage({ seen }: Props) {
  const { visit, all, barriers } = seen;
  const { network } = visit.words;
  if (all.size === 0) return <NoPlaces seen={seen} />;
  const loads = [...all.values()].reduce((sum, place) => sum + place.loads, 0) / 2;
  return (
    <>
      <p class="when">{network.title}</p>
      <h1>
        {loads === 0 ? network.noLoads : network.moved(loads, visit.say.number(loads))}{' '}
        <b>{network.barriers(barriers.length)}</b>
      </h1>
      <Mend visit={visit} labels={{ place: network.gates.place }} />
      <NetworkMap seen={seen} />
      <div class="two net-below">
        <div>
          <Standing seen={seen} />
          <Protect seen={seen} />
          <Gates seen={seen} />
        </div>
        <PlaceList seen={seen} />
      </div>
    </>
  );
}
