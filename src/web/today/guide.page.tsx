// On Today: a new community's next steps.
import type { Visit } from '../visit.ts';
import type { NextStep } from './guide.ts';

export function Guide({ visit, steps }: { readonly visit: Visit; readonly steps: readonly NextStep[] }) {
  if (steps.length === 0) return null;
  const { guide } = visit.words.today;
  const first = steps.find(({ isDone, needs, isUnderWay }) => !isDone && !needs && !isUnderWay);
  return (
    <section class="guide">
      <h2>{guide.title}</h2>
      <ol class="steps">
        {steps.map((one) => {
          const { title, about, act } = guide.steps[one.step];
          if (one.isDone)
            return (
              <li>
                {title} <span class="soft">{guide.done}</span>
              </li>
            );
          return (
            <li class="next">
              <b>{title}</b>
              {!one.isUnderWay ? (
                <p>
                  {about} {one.needs && guide.needs[one.needs]}
                </p>
              ) : (
                <a href={one.href}>{guide.underWay}</a>
              )}
              {!one.needs && !one.isUnderWay && (
                <a class={one === first ? 'btn' : 'btn line'} href={one.href}>
                  {act}
                </a>
              )}
            </li>
          );
        })}
      </ol>
    </section>
  );
}
