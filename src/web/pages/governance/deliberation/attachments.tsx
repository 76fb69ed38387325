// Shows a proposal's attachments beside its text.
import type { ComponentChildren } from 'preact';
import { cannotBeCleaned, canStripMetadata } from '#community';
import { fileUsesView, isFileGone } from '#defence/defence-log';
import { isolate } from '#messages';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { formatFileSize } from '#web/kit/file.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import {
  currentAttachmentIds,
  listAttachments,
  maySeeAttachments,
  type Attachment,
} from '#governance/deliberation/attachments.queries.ts';
import { textsView } from '#governance/deliberation/texts.view.ts';
import type { AllowedProposalActions } from '#governance/proposals/possible.ts';

export const attachmentsPath = (proposal: string): string => `/proposals/${proposal}/attachments`;

/** The files of the text. A page of the past leaves out those that are gone since. */
export async function readAttachments(visit: Visit, proposal: string): Promise<Attachment[]> {
  const files = listAttachments(await visit.read(textsView), visit, proposal);
  if (!visit.isPast || files.length === 0) return files;
  const uses = await visit.readPresent(fileUsesView);
  return files.filter(({ hash }) => !isFileGone(uses, visit.viewer, hash));
}

const attachmentNameOf = ({ words }: Visit, { name }: Attachment): string =>
  name === null ? words.attachments.unnamed : isolate(name);

export const namesakesOf = (file: Attachment, files: readonly Attachment[]): Attachment[] =>
  files.filter(({ name }) => name === file.name);

/** A file's name, with a number if another of these files has the same one. */
export function attachmentLabelOf(visit: Visit, file: Attachment, files: readonly Attachment[]): string {
  const name = attachmentNameOf(visit, file);
  const namesakes = namesakesOf(file, files);
  return namesakes.length > 1 ? visit.words.attachments.numbered({ name, number: namesakes.indexOf(file) + 1 }) : name;
}

/** A file as a line of text. The time tells it from a replacement of the same name. */
export const describeAttachment = (visit: Visit, file: Attachment): string =>
  `${attachmentNameOf(visit, file)} (${visit.say.dayAndTime(file.attachedAt)})`;

interface ItemProps {
  readonly visit: Visit;
  readonly file: Attachment;
  /** All the files of the proposal. */
  readonly files: readonly Attachment[];
  readonly children?: ComponentChildren;
}

/** A photo opens and downloads without its GPS position, which fails if it is damaged. */
export function AttachmentItem({ visit, file, files, children }: ItemProps) {
  const words = visit.words.attachments;
  const name = attachmentLabelOf(visit, file, files);
  const download = `${attachmentsPath(file.proposal)}/${file.key}`;
  const isPhoto = canStripMetadata(file);
  const detail = (
    <>
      {formatFileSize(visit, file.size)}
      {namesakesOf(file, files).length > 1 && ` · ${words.attachedAt({ when: visit.say.dayAndTime(file.attachedAt) })}`}
      {cannotBeCleaned(file) && ` · ${visit.words.defence.withheld}`}
      {isPhoto && (
        <>
          {' · '}
          <a href={download}>
            {words.download}
            <span class="unseen">: {name}</span>
          </a>
        </>
      )}
    </>
  );
  return (
    <ListItem title={name} href={isPhoto ? `/evidence/${file.hash}/picture` : download} detail={detail}>
      {children}
    </ListItem>
  );
}

/** The files of the current text, and the proposer's way to change them. Non-members learn only how many there are. */
export async function renderAttachments(visit: Visit, proposal: string, possible: AllowedProposalActions) {
  const words = visit.words.attachments;
  if (!maySeeAttachments(visit.viewer)) {
    const count = currentAttachmentIds(await visit.read(textsView), proposal).length;
    return count > 0 && <p class="soft attached">{words.forMembers({ count })}</p>;
  }
  const files = await readAttachments(visit, proposal);
  const mayChange = possible.revise && !visit.isPast;
  if (files.length === 0)
    return (
      mayChange && (
        <p class="attached no-print">
          <ButtonLink variant="secondary" href={attachmentsPath(proposal)}>
            {words.attach}
          </ButtonLink>
        </p>
      )
    );
  const list = (
    <List>
      {files.map((file) => (
        <AttachmentItem visit={visit} file={file} files={files} />
      ))}
    </List>
  );
  // On a phone, a list would push the ballot off the first screen.
  if (possible.vote && files.length > 1)
    return (
      <details class="attached">
        <summary>{words.several({ count: files.length })}</summary>
        {list}
      </details>
    );
  return (
    <div class="attached" role="group" aria-labelledby="attached">
      <h2 id="attached">{words.title}</h2>
      {list}
      {mayChange && (
        <a class="no-print" href={attachmentsPath(proposal)}>
          {words.change}
        </a>
      )}
    </div>
  );
}
