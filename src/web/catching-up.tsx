// What a page shows instead of itself while a view that it needs is being rebuilt, or is far behind.
import type { FastifyRequest } from 'fastify';
import { recordedPositionOf, submittedFieldsOf } from '#http';
import type { Rejection } from '#kernel';
import { isLagging } from '#runtime';
import { ButtonLink } from './kit/button-link.tsx';
import type { Shown } from './pages.ts';
import { Kept } from './refused.tsx';
import type { Visit } from './visit.ts';

interface Props {
  readonly visit: Visit;
  /** From `Visits.rebuildProgress`. */
  readonly progress: number | undefined;
}

export function CatchingUpNote({ visit, progress }: Props) {
  const { catchingUp: words } = visit.words;
  if (progress === undefined) return <p class="big">{words.behind}</p>;
  // The files still have to be finished once all events are read.
  const percent = Math.min(99, Math.floor(progress * 100));
  return (
    <label class="catching-up">
      {words.rebuilding({ percent })}
      <progress max={100} value={percent} />
    </label>
  );
}

/** Also answers a form that met any fault after its command was recorded, so that it never seems to have failed. */
export function describeCatchingUpPage(
  { visit, progress }: Props,
  request: FastifyRequest,
  rejection: Rejection,
): Shown {
  const { catchingUp: words, incidents } = visit.words;
  const isForm = request.method === 'POST';
  const isSaved = (isForm ? recordedPositionOf(request) : request.query['waitFor']) !== undefined;
  // A browser cannot be made to send the same file again.
  const canResend = isForm && !request.headers['content-type']?.startsWith('multipart/');
  const [savedTitle, waitingTitle] = isForm ? [words.savedSoFar, words.notYet] : [words.saved, words.title];
  const title = isSaved ? savedTitle : waitingTitle;
  const main = (
    <>
      <h1>
        <b>{title}</b>
      </h1>
      {isLagging(rejection) ? (
        <CatchingUpNote visit={visit} progress={progress} />
      ) : (
        <p class="big">{words.unfinished}</p>
      )}
      {canResend ? (
        <>
          <p>{words.finishLater}</p>
          <Kept visit={visit} url={request.url} typed={submittedFieldsOf(request)} button={words.proceed} />
        </>
      ) : (
        <p>{isForm ? words.resendFile : words.reloads}</p>
      )}
      <p class="acts">
        <ButtonLink variant="secondary" href="/alarm">
          {incidents.raise}
        </ButtonLink>
      </p>
    </>
  );
  return {
    title,
    main,
    status: isSaved && isLagging(rejection) ? 202 : rejection.status,
    refreshesItself: true,
    isWaiting: !isForm,
  };
}
