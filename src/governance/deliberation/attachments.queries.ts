// Queries for a proposal's attachments. They are for members, even if the proposal is public.
import { maySee, type Viewer } from '#kernel';
import type { Read, Secrets } from '#runtime';
import type { TextTables } from './texts.queries.ts';
import { textKey, type textsView } from './texts.view.ts';

type AttachmentRow = Read<(typeof textsView.tables)['attachment']['columns']>;

/** The name is null once the person who attached the file has been erased. */
export type Attachment = Omit<AttachmentRow, 'name'> & { readonly name: string | null };

interface Reader extends Pick<Secrets, 'open'> {
  readonly viewer: Viewer;
}

export const maySeeAttachments = (viewer: Viewer): boolean => maySee(viewer, ['community']);

/** The ids that the proposal's current text lists. They tell nothing about the files. */
export function currentAttachmentIds({ present, revision }: TextTables, proposal: string): readonly string[] {
  const current = revision.get(textKey(proposal, present.get(proposal)?.revision ?? 0));
  return current?.attachments ?? [];
}

/** Finds a file that any revision of the proposal has had. */
export function findAttachment(
  { attachment }: TextTables,
  { viewer, open }: Reader,
  proposal: string,
  id: string,
): Attachment | undefined {
  const row = attachment.get(id);
  return row?.proposal === proposal && maySeeAttachments(viewer) ? { ...row, name: open(row.name) ?? null } : undefined;
}

/** The files of the proposal's current text, oldest first. */
export const listAttachments = (tables: TextTables, reader: Reader, proposal: string): Attachment[] =>
  currentAttachmentIds(tables, proposal).flatMap((id) => findAttachment(tables, reader, proposal, id) ?? []);
