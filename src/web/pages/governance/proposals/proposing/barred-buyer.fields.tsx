// The short form for barring one buyer. It writes an `untouchable` clause that binds only that party.
import type { Clause, Untouchable } from '#community';
import { groupInput } from './fields/groups.tsx';
import { materialsInput, outsiderInput } from './fields/named.tsx';
import { fieldPath, type Input, type Sheet } from './fields/sheet.ts';

/** The kind that the form gives such a clause. It is never stored. */
export const BARRED_BUYER = 'barred-buyer';

/** Extends the input for any clause with the short form. */
export function withBarredBuyerForm(sheet: Sheet, other: Input<Clause>): Input<Clause> {
  const words = sheet.words.clauses;
  const fields = groupInput<Pick<Untouchable, 'materials'> & { readonly party: string }>(sheet, {
    party: outsiderInput(sheet, { label: words.barred.buyer }, words.quota.adding),
    materials: materialsInput(sheet, { label: words.which }),
  });
  const isOwn = (at: string): boolean => sheet.get(fieldPath(at, 'kind')) === BARRED_BUYER;
  return {
    ...other,
    read(at, before) {
      if (!isOwn(at)) return other.read(at, before);
      const { party, materials } = fields.read(at) ?? {};
      return party && materials
        ? { kind: 'untouchable', id: '', materials, parties: [party], exceptions: [] }
        : undefined;
    },
    show: (at, before) =>
      isOwn(at) ? (
        <>
          <input type="hidden" name={fieldPath(at, 'kind')} value={BARRED_BUYER} />
          {fields.show(at)}
        </>
      ) : (
        other.show(at, before)
      ),
  };
}
