// The public live page: a one-sentence status, a few figures, and the posted lines.
import type { ComponentChildren } from 'preact';
import { isPositive } from '#kernel';
import type { LiveFigures } from '#chronicle/live';
import type { LiveLine, LiveReport } from '#chronicle/live/live.service.ts';
import { mayWrite } from '#chronicle/media';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { MediumFigure } from '../media/medium.tsx';
import type { Visit } from '#web/visit.ts';
import { liveWriterPath, livePath } from './paths.ts';

const STONES_IN_ROW = 22;
const MAX_STONES = 10 * STONES_IN_ROW;
const STONE = { width: 46, height: 28, joint: 4 };

/** Draws a wall with one stone for each refusal, from the bottom up. */
function RefusalWallChart({ stones }: { readonly stones: number }) {
  const { width, height, joint } = STONE;
  const rows = Math.ceil(stones / STONES_IN_ROW);
  const path = Array.from({ length: stones }, (_, n) => {
    const row = Math.floor(n / STONES_IN_ROW);
    const x = ((n % STONES_IN_ROW) + (row % 2) / 2) * width;
    return `M${x} ${(rows - 1 - row) * height}h${width - joint}v${height - joint}H${x}z`;
  });
  return (
    <svg viewBox={`0 0 ${(STONES_IN_ROW + 0.5) * width} ${rows * height}`} aria-hidden="true">
      <path class="f-dulse" d={path.join('')} />
    </svg>
  );
}

/** Each figure is shown only once it is above zero. */
function LiveFiguresPanel({ visit, figures }: { readonly visit: Visit; readonly figures: LiveFigures }) {
  const { say } = visit;
  const words = visit.words.live.figures;
  const { from, refusals, deniedOffers, takenIn, helpers } = figures;
  const stones = Math.min(refusals + deniedOffers, MAX_STONES);
  if (stones === 0 && helpers === 0 && !isPositive(takenIn)) return null;
  return (
    <div class="live-figures">
      <ul>
        {isPositive(takenIn) && (
          <li>
            <b>{visit.formatQuantity(takenIn)}</b> {words.takenIn}
          </li>
        )}
        {helpers > 0 && (
          <li>
            <b>{say.number(helpers)}</b> {words.helpers({ count: helpers })}
          </li>
        )}
        {refusals > 0 && (
          <li>
            <b>{say.number(refusals)}</b> {words.refusals({ count: refusals })}
          </li>
        )}
        {deniedOffers > 0 && (
          <li>
            <b>{say.number(deniedOffers)}</b> {words.deniedOffers({ count: deniedOffers })}
          </li>
        )}
      </ul>
      {stones > 0 && <RefusalWallChart stones={stones} />}
      <p class="soft small">{words.since({ when: say.dayAndTime(from) })}</p>
    </div>
  );
}

interface LinesProps {
  readonly visit: Visit;
  readonly lines: readonly LiveLine[];
  /** Renders a writer's controls below a posted line. */
  readonly below?: (line: LiveLine) => ComponentChildren;
}

export function LiveLinesByDay({ visit, lines, below }: LinesProps) {
  const { say } = visit;
  return [...Map.groupBy(lines, ({ at }) => say.date(at))].map(([day, ofDay]) => (
    <>
      <h3>{day}</h3>
      <ol class="live-lines">
        {ofDay.map((line) => (
          <li id={line.key}>
            <time datetime={line.at}>{say.time(line.at)}</time>
            <div>
              {line.text !== null && <UserText>{line.text}</UserText>}
              {line.medium && <MediumFigure visit={visit} shown={line.medium} plain={!below} />}
              {below?.(line)}
            </div>
          </li>
        ))}
      </ol>
    </>
  ));
}

/**
 * The public live page. Visitors share one cached copy, so it must contain nothing specific to a request, such as a
 * form or `visit.origin`.
 */
export function LivePage({ visit, report }: { readonly visit: Visit; readonly report: LiveReport }) {
  const words = visit.words.live;
  const { key, title, state, sentence, delayMinutes, figures, lines, edition } = report;
  const isLatest = !visit.query['cursor'];
  const follows = isLatest && !visit.isPast;
  return (
    <div class="live" data-edition={follows ? edition : undefined} data-words={JSON.stringify(words.fresh)}>
      <p class="when">
        <a href={visit.to('/live')}>{words.title}</a> ·{' '}
        {title === null ? words.incident : <a href={visit.to(`/gatherings/${key}`)}>{title}</a>}
      </p>
      <h1>
        <b>{state === 'ended' ? words.states.ended : (sentence ?? words.states.starting)}</b>
      </h1>
      <p class="live-state">
        {state === 'on' && <b>{words.states.on}</b>}{' '}
        {state === 'ended'
          ? sentence !== null && words.lastStatus({ sentence })
          : delayMinutes > 0 && words.behind({ count: delayMinutes })}{' '}
        {report.isCancelled && visit.words.gatherings.isCancelled}
      </p>
      {mayWrite(visit) && !visit.isPast && (
        <p class="acts no-print">
          <ButtonLink variant={state === 'ended' ? 'secondary' : 'primary'} href={liveWriterPath(key)}>
            {words.desk.title}
          </ButtonLink>
        </p>
      )}
      {figures && <LiveFiguresPanel visit={visit} figures={figures} />}
      {state !== 'starting' && (
        <Section class="lead" id="lines" title={state === 'ended' ? words.pastLines : words.lines}>
          {!isLatest && <a href={visit.to(livePath(key))}>{words.latest}</a>}
          {lines.rows.length === 0 && <p class="soft">{words.noLines}</p>}
          <LiveLinesByDay visit={visit} lines={lines.rows} />
          <Pager visit={visit} next={lines.next} label={visit.words.live.older} class="acts" button />
        </Section>
      )}
    </div>
  );
}
