// The forms for writing a story and for adding a quote to one.
import type { VNode } from 'preact';
import type { StoryDraft } from '#chronicle/stories';
import type { Resolved } from '#chronicle/stories/story-resolver.service.ts';
import { ConcurrentEditGuard, SavedValue } from '#web/kit/editing.tsx';
import { Field, ErrorSummary, NEW_OPTION, PostForm, SelectOrNew } from '#web/kit/form.tsx';
import { PublicNote } from '#web/kit/public-note.tsx';
import { WhoMayPublishNote } from '../media/who-writes.tsx';
import type { Visit } from '#web/visit.ts';
import { formatCitationMarker } from './markdown.tsx';
import { describeQuote, formatQuoteTitle } from './wording.ts';

export const editableFieldsOf = ({ title, text, claim }: Pick<StoryDraft, 'title' | 'text' | 'claim'>) => ({
  title,
  text,
  claim,
});

/** A draft's quotes and media, with their marker numbers and labels for the editor. */
export function listDraftItems(
  visit: Visit,
  { quotes, media }: Resolved<StoryDraft>,
): { number: number; label: string }[] {
  const labelled = [
    ...quotes.map((one) => ({
      number: one.number,
      label: [formatQuoteTitle(visit, one), one.kind === 'protocol' ? [] : describeQuote(visit, one.original)]
        .flat()
        .join(': '),
    })),
    ...media.map((one) => ({
      number: one.number,
      label: one.state === 'available' ? one.description : visit.words.stories.draft.unavailable,
    })),
  ];
  return labelled.toSorted((a, b) => a.number - b.number);
}

const StoryFormHeading = ({ title }: { readonly title: string }) => (
  <h1>
    <b>{title}</b>
  </h1>
);

const UnnamedAskerNote = ({ visit: { words } }: { readonly visit: Visit }) => (
  <p class="hint">
    {words.stories.editing.askerNotNamed} <a href="/charter#publicity">{words.media.seeRule}</a>
  </p>
);

export const NotAWriterPage = ({ visit, title }: { readonly visit: Visit; readonly title: string }) => (
  <div class="slim">
    <StoryFormHeading title={title} />
    <WhoMayPublishNote visit={visit} />
  </div>
);

interface EditorProps {
  readonly visit: Visit;
  readonly title: string;
  readonly draft: Resolved<StoryDraft> | undefined;
  readonly namesParties: boolean;
}

function CitationMarkerList({ visit, draft }: EditorProps) {
  const { editing } = visit.words.stories;
  const items = draft ? listDraftItems(visit, draft) : [];
  if (items.length === 0) return <p class="hint">{editing.quoteLater}</p>;
  return (
    <>
      <p class="hint">{editing.markers}</p>
      <ul class="story-items">
        {items.map(({ number, label }) => (
          <li>
            <span>
              <b>{formatCitationMarker(number)}</b> {label}
            </span>
            <button type="button" class="btn line" data-insert={formatCitationMarker(number)} hidden>
              {editing.insert({ marker: formatCitationMarker(number) })}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

export function EditorPage(props: EditorProps) {
  const { visit, title, draft, namesParties } = props;
  const { editing } = visit.words.stories;
  const { labels } = editing;
  const claim = draft?.claim;
  const hasClaim = Boolean(claim) || ['by', 'text', 'source'].some((one) => visit.refused?.typed.get(`claim.${one}`));
  const fieldProps = (name: keyof typeof labels) => ({ visit, name, label: labels[name] });
  return (
    <div class="slim">
      <StoryFormHeading title={title} />
      <PostForm action={visit.path} class="story-editor" data-keep>
        <ErrorSummary visit={visit} labels={labels} />
        <div class="meanwhile" data-restored hidden role="status">
          <p>{editing.restored}</p>
          <button type="button" class="btn line">
            {editing.dropRestored}
          </button>
        </div>
        {draft && (
          <ConcurrentEditGuard visit={visit} saved={editableFieldsOf(draft)}>
            <SavedValue label={labels.title} text={draft.title} />
            <SavedValue label={labels.text} text={draft.text} />
            {claim && <SavedValue label={editing.claim} text={[claim.by, claim.text, claim.source].join('\n')} />}
          </ConcurrentEditGuard>
        )}
        <PublicNote visit={visit} when="always" />
        <Field {...fieldProps('title')} value={draft?.title} required autocomplete="off" />
        <Field {...fieldProps('text')} hint={editing.markdown} value={draft?.text} rows={12} />
        <CitationMarkerList {...props} />
        <details open={hasClaim}>
          <summary>{editing.claim}</summary>
          <p class="hint">{editing.claimHint}</p>
          {!namesParties && <UnnamedAskerNote visit={visit} />}
          <Field
            {...fieldProps('claim.by')}
            hint={namesParties ? undefined : editing.claimantUnnamed}
            value={claim?.by}
            autocomplete="off"
          />
          <Field {...fieldProps('claim.text')} value={claim?.text} rows={3} />
          <Field {...fieldProps('claim.source')} hint={editing.sourceHint} value={claim?.source} autocomplete="off" />
        </details>
        <p class="consequence">
          {editing.consequence} {!namesParties && editing.noNames}
        </p>
        <p class="acts">
          <button class="btn">{editing.save}</button>
        </p>
      </PostForm>
    </div>
  );
}

interface QuotingProps {
  readonly visit: Visit;
  readonly action: string;
  readonly card: VNode;
  readonly hidesWhoAsked: boolean;
  /** The stories that the quote can be added to: drafts first, then published stories. */
  readonly stories: readonly (readonly [id: string, label: string])[];
  readonly latestDraft: string | undefined;
}

export function QuotingPage({ visit, action, card, hidesWhoAsked, stories, latestDraft }: QuotingProps) {
  const { title, about, into, other, newTitle, submit } = visit.words.stories.quoting;
  return (
    <div class="slim">
      <StoryFormHeading title={title} />
      <ErrorSummary visit={visit} labels={{ story: into, title: newTitle }} />
      <p class="quote">{about}</p>
      {card}
      {hidesWhoAsked && <UnnamedAskerNote visit={visit} />}
      <PostForm action={action}>
        <SelectOrNew
          visit={visit}
          name="story"
          label={stories.length === 0 ? newTitle : into}
          options={stories}
          value={latestDraft ?? NEW_OPTION}
          other={other}
          newName="title"
          newLabel={newTitle}
          publicWhen="always"
        />
        <p class="acts">
          <button class="btn">{submit}</button>
        </p>
      </PostForm>
    </div>
  );
}

export const NotQuotablePage = ({ visit, why, isByRule }: { visit: Visit; why: string; isByRule: boolean }) => (
  <div class="slim">
    <StoryFormHeading title={visit.words.stories.quoting.title} />
    <p class="big">{why}</p>
    {isByRule && <a href="/charter#publicity">{visit.words.media.seeRule}</a>}
  </div>
);
