// A medium's page, where a chronicler shares the withdrawal link, and the withdrawal page that the link opens.
import type { AvailableMedium, ShownMedium } from '#chronicle/media';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { ShareableLink } from '#web/pages/community/people/link.tsx';
import type { Visit } from '#web/visit.ts';
import { MediumFigure } from './medium.tsx';

interface ConsentProps {
  readonly visit: Visit;
  readonly shown: AvailableMedium;
  /** The withdrawal link. Set only for chroniclers. */
  readonly link: URL | undefined;
}

export function MediumPage({ visit, shown, link }: ConsentProps) {
  const { kinds, handOver, describe } = visit.words.media;
  return (
    <div class="slim">
      <h1>
        <b>{link ? handOver.title : kinds[shown.kind]}</b>
      </h1>
      {link && (
        <>
          <p class="big">{handOver[shown.consent]}</p>
          <section class="yours withdrawal-link">
            <ShareableLink
              visit={visit}
              url={link.href}
              how={handOver.how}
              label={handOver.title}
              subject={handOver.title}
            />
          </section>
        </>
      )}
      <MediumFigure visit={visit} shown={shown} plain />
      {shown.kind === 'picture' && <p class="soft">{shown.description}</p>}
      {link && (
        <p class="acts">
          <ButtonLink variant="secondary" href={`/media/${shown.medium}/description`}>
            {describe.title}
          </ButtonLink>
          <a href={link.pathname}>{handOver.forThem}</a>
        </p>
      )}
    </div>
  );
}

interface WithdrawalProps {
  readonly visit: Visit;
  readonly shown: ShownMedium;
  /** The medium's description, shown in place of a medium that is not yet public. */
  readonly description: string | null;
}

export function WithdrawalPage({ visit, shown, description }: WithdrawalProps) {
  const words = visit.words.media.withdraw;
  const community = visit.community?.name ?? '';
  if (shown.state === 'withdrawn')
    return (
      <div class="slim">
        <h1>
          <b>{words.done}</b>
        </h1>
        <p class="big">{words.deleted({ community })}</p>
        <p class="soft">{words.copies}</p>
      </div>
    );
  return (
    <div class="slim">
      <h1>
        <b>{words.title}</b>
      </h1>
      <ErrorSummary visit={visit} />
      <p class="big">{words.intro({ community })}</p>
      {shown.state === 'available' ? (
        <MediumFigure visit={visit} shown={shown} plain />
      ) : (
        <p class="medium gone">{words.notPublic({ description: description ?? '' })}</p>
      )}
      <PostForm action={visit.path}>
        <p class="consequence">
          {words.consequence} {words.copies}
        </p>
        <div class="acts">
          <button class="btn">{words.submit}</button>
        </div>
      </PostForm>
    </div>
  );
}
