// The founders' choice of what may be public.
import { Checkbox, FieldGroup } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';

/** Naming a company can get a community into trouble, so founders have to choose that themselves. */
const SUGGESTED = [
  ['totals', true],
  ['names', false],
  ['pictures', true],
] as const;

export function PublicityChoice({ visit }: { readonly visit: Visit }) {
  const { founding, charter } = visit.words;
  return (
    <FieldGroup visit={visit} name="publicity" label={founding.publicity} hint={founding.publicityHint}>
      {SUGGESTED.map(([part, checked]) => (
        <Checkbox
          visit={visit}
          name={`publicity.${part}:boolean`}
          label={charter.settings[`publicity.${part}`]}
          checked={checked}
        />
      ))}
    </FieldGroup>
  );
}
