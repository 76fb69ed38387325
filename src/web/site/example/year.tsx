// The bar above every page while the example's year is being played.
import type { YearProgress } from '#http';
import type { Visit } from '#web/visit.ts';

export function YearBar({ visit, share, told }: YearProgress & { readonly visit: Visit }) {
  const { playing } = visit.words.example;
  const percent = Math.floor(100 * share);
  return (
    <aside class="cast year" aria-label={playing.title}>
      <p>
        <b>{visit.community ? visit.say.dayAndYear(visit.now) : playing.title}</b> <span lang="en">{told}</span>
      </p>
      <label>
        {playing.progress({ percent })} <progress max={100} value={percent} />
      </label>
    </aside>
  );
}
