// The page on which a proposer attaches, replaces and removes files.
import type { ComponentChildren } from 'preact';
import { ActionButton } from '#web/kit/action-button.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FileField } from '#web/kit/file.tsx';
import { ErrorSummary, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import { MAX_ATTACHMENTS } from '#governance/deliberation/attachment.ts';
import type { Attachment } from '#governance/deliberation/attachments.queries.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { AttachmentItem, attachmentLabelOf, attachmentsPath } from './attachments.tsx';

interface Props {
  readonly visit: Visit;
  readonly row: ProposalRow;
  readonly files: readonly Attachment[];
  /** The file that the proposer has chosen to replace. */
  readonly replaced: Attachment | undefined;
  /** An earlier file with the name of the one that the proposer has just attached. */
  readonly namesake: Attachment | undefined;
  readonly mayChange: boolean;
  readonly warning: ComponentChildren;
}

function UploadForm({ visit, row, replaced }: Props) {
  const words = visit.words.attachments;
  return (
    <PostForm action={attachmentsPath(row.key)} enctype="multipart/form-data" class="attached">
      {replaced && <input type="hidden" name="replaces" value={replaced.key} />}
      <FileField visit={visit} name="file" label={words.label} hint={words.hint} limit={visit.evidenceLimit} required />
      <div class="acts">
        <button class="btn">{words.submit}</button>
      </div>
    </PostForm>
  );
}

function NamesakeChoice({ visit, row, namesake }: Props & { readonly namesake: Attachment }) {
  const words = visit.words.attachments;
  return (
    <div class="acts">
      <ActionButton action={`${attachmentsPath(row.key)}/${namesake.key}/removal`}>{words.removeEarlier}</ActionButton>
      <ButtonLink variant="secondary" href={`/proposals/${row.key}`}>
        {words.keepBoth}
      </ButtonLink>
    </div>
  );
}

function FileActions({ visit, file, files }: Props & { readonly file: Attachment }) {
  const words = visit.words.attachments;
  const at = attachmentsPath(file.proposal);
  const name = attachmentLabelOf(visit, file, files);
  return (
    <div class="acts">
      <a href={`${at}?replaces=${file.key}`} aria-label={words.replacing({ name })}>
        {words.replace}
      </a>
      <ActionButton action={`${at}/${file.key}/removal`} variant="secondary" aria-label={words.removing({ name })}>
        {words.remove}
      </ActionButton>
    </div>
  );
}

function headlineOf({ visit, files, replaced, namesake, mayChange }: Props): string {
  const words = visit.words.attachments;
  if (!mayChange) return words.title;
  if (replaced) return words.replacing({ name: attachmentLabelOf(visit, replaced, files) });
  if (namesake) return words.sameName({ name: attachmentLabelOf(visit, namesake, files) });
  if (files.length === 0) return words.attach;
  return files.length < MAX_ATTACHMENTS ? words.another : words.title;
}

/** What a new revision would cost, or why the reader cannot make one. */
function noteOf({ visit, row, mayChange }: Props): string | undefined {
  const words = visit.words.attachments;
  if (!mayChange) return words.notNow;
  if (row.state === 'deliberation') return words.suggestionsLapse;
  return row.sponsors > 0 ? words.supportEnds : undefined;
}

export function AttachmentsPage(props: Props) {
  const { visit, row, files, replaced, namesake, mayChange } = props;
  const isEditing = mayChange && !namesake;
  const words = visit.words.attachments;
  const hasRoom = replaced !== undefined || files.length < MAX_ATTACHMENTS;
  return (
    <>
      <p class="when">
        <a href={visit.to(`/proposals/${row.key}`)}>{row.title}</a>
      </p>
      <Headline detail={noteOf(props)}>
        <b>{headlineOf(props)}</b>
      </Headline>
      {props.warning}
      <ErrorSummary visit={visit} labels={{ name: words.label, replaces: words.replace }} />
      {isEditing && (hasRoom ? <UploadForm {...props} /> : <p>{words.full({ most: MAX_ATTACHMENTS })}</p>)}
      {files.length > 0 && !replaced && (
        <section class="attached" aria-label={words.title}>
          <List>
            {files.map((file) => (
              <AttachmentItem visit={visit} file={file} files={files}>
                {isEditing && <FileActions {...props} file={file} />}
              </AttachmentItem>
            ))}
          </List>
        </section>
      )}
      {namesake && <NamesakeChoice {...props} namesake={namesake} />}
    </>
  );
}
