// Queries for proposal revisions, protocol history, and diffs of both.
import { maySee, type Audience, type Viewer } from '#kernel';
import { readVisiblePage, toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import { diffNumberedTexts, type Comparable, type TextDiff } from './text-diff.ts';
import { protocolTextKey, textKey, textsView } from './texts.view.ts';

type T = typeof textsView.tables;
export type TextTables = ReaderOf<T>;
export type RevisionRow = Read<T['revision']['columns']>;
export type ProtocolTextRow = Read<T['protocolText']['columns']>;

const audienceOf = ({ shown }: RevisionRow): readonly Audience[] => [shown];

/**
 * Lists the revisions that a viewer may read, oldest first. Only members may read a revision that was replaced before
 * the proposal was admitted.
 */
export const listVisibleRevisions = (
  { revision }: TextTables,
  viewer: Viewer,
  proposal: string,
  page: RequestedPage,
): Page<RevisionRow> =>
  readVisiblePage(viewer, audienceOf, (later) => revision.list({ where: { proposal }, ...toPageOptions(page, later) }));

export function findVisibleRevision(
  { revision }: TextTables,
  viewer: Viewer,
  proposal: string,
  number: number,
): RevisionRow | undefined {
  const row = revision.get(textKey(proposal, number));
  return row && maySee(viewer, audienceOf(row)) ? row : undefined;
}

export const listProtocolVersions = (
  { protocolText }: TextTables,
  protocol: string,
  page: RequestedPage,
): Page<ProtocolTextRow> => protocolText.list({ where: { protocol }, ...toPageOptions(page) });

const toComparableRevision = ({
  title,
  prose,
  measure,
  topic,
  requires,
  privacy,
  decidedBy,
  attachments,
  revision,
}: RevisionRow): Comparable & { readonly revision: number } => ({
  title,
  prose,
  does: measure,
  topic,
  requires,
  privacy,
  decidedBy,
  attachments,
  revision,
});

export const diffRevisions = (from: RevisionRow, to: RevisionRow): TextDiff =>
  diffNumberedTexts(toComparableRevision(from), toComparableRevision(to));

/** Compares two versions of a protocol. Returns undefined if either does not exist. */
export function diffProtocolVersions(
  { protocolText }: TextTables,
  protocol: string,
  from: number,
  to: number,
): TextDiff | undefined {
  const [before, after] = [from, to].map((number) => protocolText.get(protocolTextKey(protocol, number)));
  const toComparable = ({ title, prose, clauses, until, revision }: ProtocolTextRow) => ({
    title,
    prose,
    does: until === null ? { clauses } : { clauses, until },
    revision,
  });
  return before && after ? diffNumberedTexts(toComparable(before), toComparable(after)) : undefined;
}
