// Shown while an accepted file is being recorded, or while the views catch up. It reads no view itself.
import type { Visit } from '#web/visit.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Progress } from '#custody/tickets/progress.ts';

export function ProgressPage({ visit, progress }: { readonly visit: Visit; readonly progress: Progress }) {
  const { tickets: words } = visit.words.custody;
  const { recorded, tickets, partsLeft } = progress;
  return (
    <div class="slim recording">
      <h1>
        <b>{partsLeft > 0 ? words.recording.title : words.recording.done}</b>
      </h1>
      <p class="big" role="status" id="so-far">
        {words.recording.soFar({ recorded: visit.say.number(recorded), total: visit.say.number(tickets) })}
      </p>
      <progress max={tickets} value={recorded} aria-labelledby="so-far" />
      <p>{words.recording.leave}</p>
      <p>
        <ButtonLink variant="secondary" href={visit.path}>
          {words.checkAgain}
        </ButtonLink>
      </p>
    </div>
  );
}
