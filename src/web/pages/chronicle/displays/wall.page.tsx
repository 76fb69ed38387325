// The wall: one screen for the hall, with nothing to open. `wall.island.ts` keeps it up to date.
import { assetPath, Html } from '#http';
import { dayOf, msOf } from '#kernel';
import type { Sentence } from '#messages';
import { Patterns } from '#web/kit/patterns.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Lookups } from '#web/pages/governance/voting/lookups.ts';
import type { Visit } from '#web/visit.ts';
import type { Dashboard } from '#chronicle/dashboards';
import { summariseIntake } from '../dashboards/headline.ts';
import { showDisplay } from './display.tsx';
import { renderCards } from './wall-cards.tsx';
import { loadWall, type WallShown } from './wall.ts';

const MINUTE = 60_000;
const SECONDS_WITHOUT_SCRIPT = 60;

function describeYear(visit: Visit, { custody, from, timeZone }: Dashboard): Sentence {
  const { words, community } = visit;
  const summary = custody && summariseIntake(visit, custody);
  if (!custody || !community || !summary?.amount) return words.today.whatItIs({ name: community?.name ?? '' });
  return words.displays.wall.year({
    ...summary,
    amount: summary.amount,
    isYoung: dayOf(msOf(community.foundedAt), timeZone) >= from && Number(custody.stockAtStart) === 0,
  });
}

function renderBand(visit: Visit, { alarm, emergencies: [emergency] }: WallShown) {
  const { displays } = visit.words;
  if (!alarm && !emergency) return null;
  return (
    <div class="yours">
      {alarm}
      {emergency && (
        <p>
          <Phrase of={displays.wall.emergency({ title: emergency.title, when: visit.formatDeadline(emergency.at) })} />
        </p>
      )}
    </div>
  );
}

/** Changes whenever the wall may look different: with an event, the minute on its clock, an outage or an upgrade. */
const editionOf = ({ position, say, staleSince }: Visit): string =>
  `${position}-${Math.floor(say.now / MINUTE)}${staleSince ? 's' : ''}-${assetPath('').replace(/\W/g, '')}`;

/** Answers 204, without reading any figures, to a screen that asks with the `edition` that it already shows. */
export async function showWall(visit: Visit, lookups: Lookups): Promise<Html> {
  const edition = editionOf(visit);
  if (visit.query['edition'] === edition) return new Html('', 204);
  const { words, say, isPast } = visit;
  const { wall } = words.displays;
  const shown = await loadWall(visit, lookups);
  const head = !isPast && [
    <script type="module" src={assetPath('wall.island.js')} />,
    <noscript>
      <meta http-equiv="refresh" content={String(SECONDS_WITHOUT_SCRIPT)} />
    </noscript>,
  ];
  const body = (
    <main data-edition={edition} data-stale={wall.stale({ ago: '#' })} data-revoked={wall.revoked}>
      <Patterns />
      <div class="wall-top">
        <h1>
          <Phrase of={describeYear(visit, shown.year)} />
        </h1>
        <p class="soft small">
          <bdi>{visit.community?.name}</bdi>
          <br />
          {isPast
            ? `${say.full(say.now)}, ${say.time(say.now)}`
            : wall.updated({ time: say.time(visit.staleSince ?? say.now) })}
        </p>
      </div>
      {renderBand(visit, shown)}
      <div class="wall-cards">{renderCards(visit, shown)}</div>
    </main>
  );
  return showDisplay(visit, { kind: 'wall', title: wall.title, head, body });
}
