// Queries on cases. Members see all cases; other people see those of the parties they represent.
import { listPersonalWordings, type WordsReader } from '#community';
import { membersAnd, readsNotesOf } from '#custody';
import { maySee, type Viewer } from '#kernel';
import { mapPage, readVisiblePage, toPageOptions, type Page, type ReaderOf, type RequestedPage } from '#runtime';
import type { CaseState } from './case.ts';
import type { casesView } from './cases.view.ts';

export type CaseTables = ReaderOf<typeof casesView.tables>;
type RowIn<T extends keyof CaseTables> = NonNullable<ReturnType<CaseTables[T]['get']>>;

export type CaseRow = RowIn<'case'>;

export type StatementRow = Omit<RowIn<'statement'>, 'statement'> & {
  /** Null if the author's encryption key was destroyed. */
  readonly statement: string | null;
  readonly wordings: readonly (Omit<RowIn<'wording'>, 'text'> & { readonly text: string | null })[];
};

const audienceOf = ({ parties }: CaseRow) => membersAnd(...parties);

function redactClosure(viewer: Viewer, row: CaseRow): CaseRow {
  const { remedyClosure: closure } = row;
  return !closure || readsNotesOf(viewer, closure.by) ? row : { ...row, remedyClosure: { ...closure, note: null } };
}

export const judgesOf = ({ judges }: CaseRow): readonly string[] => judges ?? [];

export function caseById(tables: CaseTables, viewer: Viewer, id: string): CaseRow | undefined {
  const row = tables.case.get(id);
  return row && maySee(viewer, audienceOf(row)) ? redactClosure(viewer, row) : undefined;
}

/** A page of the cases that the viewer may see, newest first. */
export const listCases = (
  tables: CaseTables,
  viewer: Viewer,
  where: { readonly subject?: string; readonly lot?: string; readonly material?: string; readonly state?: CaseState },
  asked: RequestedPage = {},
): Page<CaseRow> =>
  readVisiblePage(viewer, audienceOf, (later) =>
    mapPage(tables.case.find({ where, order: 'newest', ...toPageOptions(asked, later) }), (row) =>
      redactClosure(viewer, row),
    ),
  );

/** Whoever stepped aside from any case about a handover, lot or refusal, or spoke in one. They are not drawn for it. */
export const listLeftOutOfDraw = (tables: CaseTables, subject: string): string[] =>
  [...tables.case.scan({ subject })].flatMap(({ key, steppedAside }) => [
    ...steppedAside,
    ...[...tables.statement.scan({ case: key })].map(({ by }) => by),
  ]);

/** A case's statements, decrypted, oldest first. The first one is the complaint. */
export const listCaseStatements = (tables: CaseTables, of: CaseRow, reader: WordsReader): StatementRow[] =>
  [...tables.statement.scan({ case: of.key })]
    .toSorted((a, b) => Number(a.key) - Number(b.key))
    .map((row) => ({
      ...row,
      statement: reader.open(row.statement) ?? null,
      wordings: listPersonalWordings(tables.wording, row.key, reader, judgesOf(of)),
    }));

export const isAttachedToCase = (tables: CaseTables, { key }: CaseRow, hash: string): boolean =>
  [...tables.statement.scan({ case: key })].some(({ evidence }) => evidence.includes(hash));
