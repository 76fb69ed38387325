// The page of a published story, and the preview that writers check before publishing.
import type { VNode } from 'preact';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Section } from '#web/kit/section.tsx';
import { mayWrite } from '#chronicle/media';
import type { PublishedStory, StoryDraft, Withdrawal } from '#chronicle/stories';
import type { Resolved } from '#chronicle/stories/story-resolver.service.ts';
import { MediumFields, mediumFieldLabels } from '../media/fields.tsx';
import { WhoMayPublishNote } from '../media/who-writes.tsx';
import { listDraftItems } from './editor.page.tsx';
import { formatCitationMarker } from './markdown.tsx';
import { More } from '#web/kit/more.tsx';
import { UserText } from '#web/kit/written.tsx';

interface StoryProps {
  readonly visit: Visit;
  readonly story: PublishedStory;
  readonly url: string;
  readonly body: VNode;
}

export function StoryPage({ visit, story: { key, corrections, withdrawal }, url, body }: StoryProps) {
  const { share, copied, editing, withdrawing, withdrawingEarlier } = visit.words.stories;
  const path = `/stories/${key}`;
  const writes = mayWrite(visit) && !visit.isPast;
  const hasEarlier = corrections.some(({ position }) => position !== withdrawal?.before);
  return (
    <>
      {body}
      <div class="acts no-print">
        <ButtonLink
          variant="secondary"
          href={`mailto:?body=${encodeURIComponent(url)}`}
          data-share={url}
          data-copied={copied}
        >
          {share}
        </ButtonLink>
        <More visit={visit}>
          {writes && <a href={`${path}/edit`}>{editing.correct}</a>}
          {writes && hasEarlier && <a href={`${path}/earlier-versions/withdrawal`}>{withdrawingEarlier.title}</a>}
          {writes && <a href={`${path}/withdrawal`}>{withdrawing.title}</a>}
        </More>
      </div>
    </>
  );
}

interface Props {
  readonly visit: Visit;
  readonly draft: Resolved<StoryDraft>;
  readonly body: VNode;
  readonly isPublished: boolean;
  readonly withdrawal: Withdrawal | undefined;
  /** Whether there is anything to publish. False for a published story that nobody has edited. */
  readonly hasChanges: boolean;
  readonly allowsPictures: boolean;
}

function DraftItemsSection({ visit, draft }: Props) {
  const { draft: words, totals } = visit.words.stories;
  return (
    <Section title={words.items}>
      <ul class="story-items">
        {listDraftItems(visit, draft).map(({ number, label }) => (
          <li>
            <span>
              <b>{formatCitationMarker(number)}</b> {label}
            </span>
            <ActionButton
              action={`/stories/${draft.key}/draft/items/${number}/removal`}
              variant="secondary"
              aria-label={`${words.remove}: ${label}`}
            >
              {words.remove}
            </ActionButton>
          </li>
        ))}
      </ul>
      <p>{words.howToQuote}</p>
      <p class="foot">
        <a href="/proposals">{words.votes}</a>
        <a href="/protocols">{words.protocols}</a>
        <a href="/stories/quote/totals">{totals.title}</a>
        <a href="/refused-requests">{words.refusals}</a>
      </p>
    </Section>
  );
}

function AddMediumSection({ visit, draft, allowsPictures }: Props) {
  const words = visit.words.stories.draft;
  return (
    <Section id="media" title={words.addMedium}>
      {allowsPictures ? (
        <PostForm action={`/stories/${draft.key}/draft/media`}>
          <MediumFields visit={visit} required />
          <p class="acts">
            <button class="btn">{words.add}</button>
          </p>
        </PostForm>
      ) : (
        <p>
          {visit.words.media.notAllowed} <a href="/charter#publicity">{visit.words.media.seeRule}</a>
        </p>
      )}
    </Section>
  );
}

export function DraftPage(props: Props) {
  const { visit, draft, body, isPublished, hasChanges, withdrawal } = props;
  const { draft: words, publishing, correcting, discarding } = visit.words.stories;
  const at = `/stories/${draft.key}`;
  const writes = mayWrite(visit) && !visit.isPast;
  const [path, { title: publish }] = isPublished ? ['corrections', correcting] : ['publication', publishing];
  return (
    <>
      <ErrorSummary visit={visit} labels={mediumFieldLabels(visit)} />
      <section class="draft-note">
        <p>
          <b>{words.saved({ when: visit.formatDayAndTime(draft.savedAt) })}</b>{' '}
          {isPublished ? words.ofCorrection : words.notPublic}
        </p>
        {withdrawal && (
          <p>
            {visit.words.stories.withdrawn.story({ day: visit.say.full(withdrawal.at) })}{' '}
            <UserText as="span">{visit.words.people.said({ text: withdrawal.reason })}</UserText>
          </p>
        )}
        {writes ? (
          <div class="acts">
            {hasChanges && draft.text !== '' && (
              <ButtonLink href={`${at}/${path}?since=${draft.since}`}>{publish}</ButtonLink>
            )}
            <ButtonLink variant="secondary" href={`${at}/edit`}>
              {words.edit}
            </ButtonLink>
            <More visit={visit}>
              <a href="#media">{words.addMedium}</a>
              {hasChanges && <a href={`${at}/discarding`}>{discarding.title}</a>}
            </More>
          </div>
        ) : (
          <WhoMayPublishNote visit={visit} />
        )}
      </section>
      {body}
      {writes && (
        <div class="two">
          <DraftItemsSection {...props} />
          <AddMediumSection {...props} />
        </div>
      )}
    </>
  );
}
