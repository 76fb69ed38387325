// The reader's tokens for their own programs: get one, or end them all.
import type { ComponentChildren } from 'preact';
import { Copyable } from '#web/pages/community/people/copyable.tsx';
import type { MintedToken } from '#http';
import { after, instantOf } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ErrorSummary } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

interface FrameProps {
  readonly visit: Visit;
  readonly title: string;
  readonly detail: string;
  readonly children?: ComponentChildren;
}

const TokensFrame = ({ visit, title, detail, children }: FrameProps) => (
  <div class="slim">
    <p class="when">
      <a href="/my-page">{visit.words.joining.mine.back}</a>
    </p>
    <Headline detail={detail}>
      <b>{title}</b>
    </Headline>
    {children}
  </div>
);

/** @param endedAt when the reader last ended their tokens, in ms */
export function TokensPage({ visit, endedAt }: { readonly visit: Visit; readonly endedAt: number | undefined }) {
  const { tokens } = visit.words.joining;
  const { community, viewer, say } = visit;
  return (
    <TokensFrame visit={visit} title={tokens.title} detail={tokens.can}>
      <ErrorSummary visit={visit} />
      <Section title={tokens.get}>
        {community && <p>{tokens.expires({ day: say.end.day(after(visit.now, community.rules.token)) })}</p>}
        {viewer.member && (
          <p>
            <Phrase of={tokens.onlyFigures({ link: linkTo('/access-keys') })} />
          </p>
        )}
        <ActionButton class="acts" action="/my-page/tokens" values={{ person: viewer.person ?? '' }}>
          {tokens.get}
        </ActionButton>
      </Section>
      <Section id="end" title={tokens.end}>
        {endedAt !== undefined && (
          <p>
            <b>{tokens.ended({ when: visit.formatDayAndTime(instantOf(endedAt)) })}</b>
          </p>
        )}
        <p>
          <Phrase of={tokens.ending({ link: linkTo('/my-page#devices') })} />
        </p>
        <ActionButton class="acts" action="/my-page/tokens/end" variant="secondary">
          {tokens.end}
        </ActionButton>
      </Section>
    </TokensFrame>
  );
}

export function TokensFromElsewherePage({ visit, issuer }: { readonly visit: Visit; readonly issuer: string }) {
  const { tokens } = visit.words.joining;
  return <TokensFrame visit={visit} title={tokens.title} detail={tokens.fromElsewhere({ issuer })} />;
}

export function NewTokenPage({
  visit,
  minted: { token, expiresAt },
}: {
  readonly visit: Visit;
  readonly minted: MintedToken;
}) {
  const { tokens } = visit.words.joining;
  return (
    <TokensFrame visit={visit} title={tokens.ready} detail={tokens.shownOnce}>
      <section>
        <p>{tokens.can}</p>
        <p>{tokens.expires({ day: visit.say.end.day(expiresAt) })}</p>
        <Copyable visit={visit} text={token} label={tokens.copy} />
        <p>
          <a href="/docs" target="_blank">
            {tokens.reference}
          </a>
        </p>
      </section>
    </TokensFrame>
  );
}
