// The page where a chronicler posts to a live page from a phone. It shows all lines without the delay, and marks those
// that are not yet public.
import { after } from '#kernel';
import type { LiveLine } from '../live.service.ts';
import type { Page } from '#runtime';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MediumFields, mediumFieldLabels } from '../../media/pages/fields.tsx';
import { ShareableLink } from '#community/people/pages/link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { UndelayedPage } from './live.forms.ts';
import { LiveLinesByDay } from './live.page.tsx';
import { livePath, newLivePagePath } from './paths.ts';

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

function PageControls({ visit, page: { key, occasion, isOn, sentence } }: Props) {
  const { end, desk } = visit.words.live;
  if (!isOn)
    return (
      <Section title={visit.words.live.states.ended}>
        <p class="acts">
          <ButtonLink variant="secondary" href={newLivePagePath(occasion, key)}>
            {desk.again}
          </ButtonLink>
        </p>
      </Section>
    );
  return (
    <>
      <Section class="share" title={desk.share}>
        <ShareableLink visit={visit} url={visit.origin + livePath(key)} label={desk.code} subject={sentence} />
      </Section>
      <Section title={end.question}>
        <p class="acts">
          <ButtonLink variant="secondary" href={`${livePath(key)}/end`}>
            {end.title}
          </ButtonLink>
        </p>
      </Section>
    </>
  );
}

export function LiveWriterPage({ visit, page, lines }: Props & { readonly lines: Page<LiveLine> }) {
  const words = visit.words.live;
  const isWritable = page.isOn && !visit.isPast;
  return (
    <div class="live-desk">
      <p class="when">
        <a href={visit.to('/live')}>{words.title}</a> · <a href={visit.to(livePath(page.key))}>{words.desk.asPublic}</a>
      </p>
      <h1>
        <b>{page.sentence}</b>
      </h1>
      {isWritable && (
        <p class="foot">
          <a href={`${livePath(page.key)}/change`}>{words.change.title}</a>
        </p>
      )}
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
        <div>{!visit.isPast && <PageControls visit={visit} page={page} />}</div>
      </div>
    </div>
  );
}
