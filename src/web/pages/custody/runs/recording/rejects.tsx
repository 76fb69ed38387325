// A run's rejects. They are a material of their own, which the first run that has any adds to the catalogue.
import type { Named } from '#web/pages/custody/intake/screens';
import { mayEditCatalogue } from '#web/pages/custody/lots/inline-registration.ts';
import { isSameName } from '#engine/kernel/names';
import { AmountField } from '#web/kit/amount.tsx';
import { Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

/** The same in every language, so that the material is found again after it has been renamed. */
const CODE = 'rejects';

/** Landfill, incineration, fuel and compost. Rejects that go elsewhere are recorded as a product, and written off. */
export const USUAL_OPERATIONS = ['D1', 'D10', 'R1', 'R3'] as const;

/** The material that rejects are booked as. */
export function findRejectsMaterial({ communityWords }: Visit, catalogue: readonly Named[]) {
  const name = communityWords.custody.runs.form.rejects;
  const known = catalogue.find(({ id }) => id === CODE) ?? catalogue.find((one) => isSameName(one.name, name));
  return { id: CODE, name, ...known, isNew: !known };
}

export function RejectsFields({ visit, catalogue }: { readonly visit: Visit; readonly catalogue: readonly Named[] }) {
  const { runs, heaps } = visit.words.custody;
  const { rejects, rejectsGo, noRejectsYet } = runs.form;
  const { name, isNew } = findRejectsMaterial(visit, catalogue);
  const options = USUAL_OPERATIONS.map((code) => [code, heaps.operations[code]] as const);
  return (
    <Section title={rejects}>
      {isNew && !mayEditCatalogue(visit) ? (
        <p class="hint">{noRejectsYet({ name })}</p>
      ) : (
        <div class="run-line">
          <AmountField visit={visit} name="rejects" label={runs.fields.mass} unit="KGM" />
          <Select visit={visit} name="operation" label={rejectsGo} options={options} />
        </div>
      )}
    </Section>
  );
}
