// The title and link of a case's subject, as far as the reader may see it.
import type { CaseRow, NamedSubject } from '../index.ts';
import { lotById, materialCustody, transferById, type CustodyTables } from '#custody';
import { defenceLog, deniedOffer, refusedRequest, type DefenceTables } from '#defence/defence-log';
import { defined, quantityOf } from '#kernel';
import { exactAmount } from '#web/kit/amount.tsx';
import { lotNumber, stuffOf } from '#custody/lots/pages/naming.ts';
import type { Visit } from '#web/visit.ts';

export interface SubjectShown {
  readonly title: string;
  readonly href?: string;
}

export interface SubjectTables {
  readonly custody: CustodyTables;
  readonly defence: DefenceTables;
}

export const readSubjects = async (visit: Visit): Promise<SubjectTables> => ({
  custody: await visit.read(materialCustody),
  defence: await visit.read(defenceLog),
});

export const openingPath = (named: NamedSubject): string =>
  `/cases/new?${new URLSearchParams(defined(named)).toString()}`;

/** Finds a refused request or a denied offer by id. */
export const refusalIn = ({ viewer }: Visit, { defence }: SubjectTables, id: string) =>
  refusedRequest(defence, viewer, id) ?? deniedOffer(defence, viewer, id);

export function subjectShown(
  visit: Visit,
  tables: SubjectTables,
  { about, subject, material }: Pick<CaseRow, 'about' | 'subject' | 'material'>,
): SubjectShown {
  const { viewer, words } = visit;
  const { subjects } = words.cases;
  const stuff = stuffOf(visit, tables.custody, material);
  const what = (row: { amount: string; unit: string }) =>
    words.materials.of(exactAmount(visit, quantityOf(row)), stuff);
  if (about === 'lot') {
    const href = lotById(tables.custody, viewer, subject) && `/lots/${subject}`;
    return { title: subjects.lot(lotNumber(subject), stuff), ...defined({ href }) };
  }
  if (about === 'refusal') {
    const row = refusalIn(visit, tables, subject);
    if (!row) return { title: subjects.refusal(stuff) };
    return {
      title: subjects.refusal(what(row)),
      href: 'party' in row ? `/refused-requests/${subject}` : '/denied-offers',
    };
  }
  const row = transferById(tables.custody, viewer, subject);
  if (!row) return { title: stuff };
  const href = row.state === 'accepted' ? `/transfers/${subject}/arrival` : `/lots/${row.lot}`;
  return { title: subjects.handover(what(row), visit.name(row.to)), href };
}
