// The part of the founding form where founders choose what the community may publish.
import { Checkbox, FieldGroup } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';

/**
 * Which boxes are ticked by default. Publishing its losses, or a company's name, can get a community into trouble.
 */
const SUGGESTED = [
  ['totals', true],
  ['outflows', false],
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
