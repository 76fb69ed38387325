// The field in which a complaint, about a vote or about material, names the members that it is about.
import { listActiveHolders } from '#community';
import type { FieldKind } from '#web/command-form/fields.tsx';
import { FieldGroup } from '#web/kit/form.tsx';
import { areManyMembers, searchMembers, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { BENCHES } from '#governance/disputes/dispute.events.ts';

/** Both lists add to `named`. The suffix tells them apart when a refused form is shown again. */
const fieldName = (which: string): string => `named[]:${which}`;
const LISTS = ['first', 'second'] as const;

/** Other members. In a town too large for one list, those who hold an office from which judges are drawn. */
export async function listPeopleToName(visit: Visit): Promise<readonly Named[]> {
  const { viewer, people } = visit;
  if (!viewer.member) return [];
  const all = areManyMembers(visit)
    ? [...new Set(BENCHES.flatMap((role) => listActiveHolders(people, role)))].map((id) => ({
        id,
        name: visit.name(id),
      }))
    : await searchMembers(visit);
  return all.filter(({ id }) => id !== viewer.person);
}

export function NamingField({ visit, people }: { readonly visit: Visit; readonly people: readonly Named[] }) {
  const { naming } = visit.words.disputes;
  const hint = areManyMembers(visit) ? `${naming.hint} ${naming.officersOnly}` : naming.hint;
  if (people.length === 0) return <></>;
  return (
    <FieldGroup visit={visit} name="named" label={naming.label} hint={hint}>
      {LISTS.map((which) => (
        <select class="f named-person" name={fieldName(which)} aria-label={naming[which]}>
          <option value="">{naming.nobody}</option>
          {people.map(({ id, name }) => (
            <option value={id} selected={visit.refused?.typed.get(fieldName(which)) === id}>
              {name}
            </option>
          ))}
        </select>
      ))}
    </FieldGroup>
  );
}

export const namingKind: FieldKind = {
  Input: ({ field, options }) => <NamingField visit={field.visit} people={options} />,
  read: (typed) => LISTS.flatMap((which) => typed.get(fieldName(which)) || []),
};
