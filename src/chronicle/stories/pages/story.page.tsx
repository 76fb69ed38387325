// The page of a published story, and the preview that writers check before publishing.
import type { VNode } from 'preact';
import { mayWrite } from '../../media/index.ts';
import type { StoryDraft } from '../index.ts';
import type { Resolved } from '../services/index.ts';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { MediumFields, mediumLabels } from '../../media/pages/fields.tsx';
import { WhoWrites } from '../../media/pages/who-writes.tsx';
import type { Visit } from '#web/visit.ts';
import { draftItems } from './editor.page.tsx';
import { markerOf } from './markdown.tsx';

export function StoryPage({ visit, id, url, body }: { visit: Visit; id: string; url: string; body: VNode }) {
  const { list, share, copied, editing } = visit.words.stories;
  return (
    <>
      {body}
      <p class="acts no-print">
        <a class="btn line" href={`mailto:?body=${encodeURIComponent(url)}`} data-share={url} data-copied={copied}>
          {share}
        </a>
        {mayWrite(visit) && !visit.isPast && (
          <a class="btn line" href={`/stories/${id}/edit`}>
            {editing.correct}
          </a>
        )}
        <a href={visit.to('/stories')}>{list.all}</a>
      </p>
    </>
  );
}

interface Props {
  readonly visit: Visit;
  readonly draft: Resolved<StoryDraft>;
  readonly body: VNode;
  readonly isPublished: boolean;
  /** False for a published story that nobody has changed. */
  readonly hasChanges: boolean;
  readonly allowsPictures: boolean;
}

function Items({ visit, draft }: Props) {
  const { draft: words, totals } = visit.words.stories;
  return (
    <section>
      <h2>{words.items}</h2>
      <ul class="story-items">
        {draftItems(visit, draft).map(({ number, label }) => (
          <li>
            <span>
              <b>{markerOf(number)}</b> {label}
            </span>
            <PostForm action={`/stories/${draft.key}/draft/items/${number}/removal`}>
              <button class="btn line" aria-label={`${words.remove}: ${label}`}>
                {words.remove}
              </button>
            </PostForm>
          </li>
        ))}
      </ul>
      <p>{words.howToQuote}</p>
      <p class="foot">
        <a href="/proposals">{words.votes}</a>
        <a href="/protocols">{words.protocols}</a>
        <a href="/totals">{totals.title}</a>
        <a href="/defence#refused">{words.refusals}</a>
      </p>
    </section>
  );
}

function AddMedium({ visit, draft, allowsPictures }: Props) {
  const words = visit.words.stories.draft;
  return (
    <section id="media">
      <h2>{words.addMedium}</h2>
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
    </section>
  );
}

export function DraftPage(props: Props) {
  const { visit, draft, body, isPublished, hasChanges } = props;
  const { draft: words, publishing, correcting, discarding } = visit.words.stories;
  const at = `/stories/${draft.key}`;
  const writes = mayWrite(visit) && !visit.isPast;
  const [path, { title: publish }] = isPublished ? ['corrections', correcting] : ['publication', publishing];
  return (
    <>
      <ErrorSummary visit={visit} labels={mediumLabels(visit)} />
      <section class="draft-note">
        <p>
          <b>{words.saved(visit.when(draft.savedAt))}</b> {isPublished ? words.ofCorrection : words.notPublic}
        </p>
        {writes ? (
          <p class="acts">
            {hasChanges && draft.text !== '' && (
              <a class="btn" href={`${at}/${path}?since=${draft.since}`}>
                {publish}
              </a>
            )}
            <a class="btn line" href={`${at}/edit`}>
              {words.edit}
            </a>
            <a href="#media">{words.addMedium}</a>
          </p>
        ) : (
          <WhoWrites visit={visit} />
        )}
      </section>
      {body}
      {writes && (
        <div class="two">
          <Items {...props} />
          <AddMedium {...props} />
        </div>
      )}
      {writes && hasChanges && <a href={`${at}/discarding`}>{discarding.title}</a>}
    </>
  );
}
