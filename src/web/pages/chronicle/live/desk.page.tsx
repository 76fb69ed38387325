// The page where a chronicler posts to a live page from a phone. It shows all lines without the delay, and marks those
// that are not yet public.
import { after } from '#kernel';
import type { LiveLine } from '#chronicle/live/live.service.ts';
import type { Page } from '#runtime';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MediumFields, mediumFieldLabels } from '../media/fields.tsx';
import { ShareableLink } from '#web/pages/community/people/link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { UndelayedPage } from './live.forms.ts';
import { LiveLinesByDay } from './live.page.tsx';
import { livePath, newLivePagePath } from './paths.ts';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';

interface Props {
  readonly visit: Visit;
  readonly page: UndelayedPage;
}

function PostLineForm({ visit, page }: Props) {
  const words = visit.words.live.desk;
  return (
    <section>
      <PostForm action={`${livePath(page.key)}/lines`}>
        <Field visit={visit} name="text" label={words.text} hint={words.hint} publicWhen="always" rows={3} />
        <MediumFields visit={visit} camera />
        <p class="acts">
          <button class="btn wide">{words.post}</button>
        </p>
        <p class="soft small">{page.delayMinutes === 0 ? words.atOnce : words.later({ count: page.delayMinutes })}</p>
      </PostForm>
    </section>
  );
}

function LineActions({ visit, page, line }: Props & { readonly line: LiveLine }) {
  const words = visit.words.live.desk;
  const publicAt = after(line.at, { minutes: page.delayMinutes });
  return (
    <div class="acts">
      {publicAt > visit.now && <span class="wait">{words.waits({ time: visit.say.time(publicAt) })}</span>}
      {!visit.isPast && (
        <ActionButton action={`${livePath(page.key)}/lines/${line.key}/removal`} variant="secondary">
          {words.takeDown}
        </ActionButton>
      )}
    </div>
  );
}

function PageActions({ visit, page: { key, occasion, isOn } }: Props) {
  const { end, desk, change } = visit.words.live;
  const isWritable = isOn && !visit.isPast;
  return (
    <>
      {!isOn && !visit.isPast && <ButtonLink href={newLivePagePath(occasion, key)}>{desk.again}</ButtonLink>}
      <More visit={visit}>
        <a href={visit.to(livePath(key))}>{desk.asPublic}</a>
        {isWritable && <a href={`${livePath(key)}/change`}>{change.title}</a>}
        {isWritable && <a href={`${livePath(key)}/end`}>{end.title}</a>}
      </More>
    </>
  );
}

export function LiveWriterPage({ visit, page, lines }: Props & { readonly lines: Page<LiveLine> }) {
  const words = visit.words.live;
  const isWritable = page.isOn && !visit.isPast;
  return (
    <div class="live-desk">
      <Headline detail={!page.isOn && words.states.ended} actions={<PageActions visit={visit} page={page} />}>
        <b>{page.sentence}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ text: words.desk.text, ...mediumFieldLabels(visit) }} />
      <div class="two">
        <div>
          {/* If a post was rejected because the page had ended, keep showing the form so that the text is not lost. */}
          {(isWritable || visit.refused?.typed.has('text')) && <PostLineForm visit={visit} page={page} />}
          <Section id="lines" title={words.lines}>
            {lines.rows.length === 0 && <p class="soft">{words.noLines}</p>}
            <LiveLinesByDay
              visit={visit}
              lines={lines.rows}
              below={(line) => <LineActions visit={visit} page={page} line={line} />}
            />
            <Pager visit={visit} next={lines.next} label={visit.words.live.older} class="acts" button />
          </Section>
        </div>
        <div>
          {isWritable && (
            <Section class="share" title={words.desk.share}>
              <ShareableLink
                visit={visit}
                url={visit.origin + livePath(page.key)}
                label={words.desk.code}
                subject={page.sentence}
              />
            </Section>
          )}
        </div>
      </div>
    </div>
  );
}
