// The field for choosing a place, or naming a new one.
import { SelectOrNew } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly options: readonly (readonly [id: string, name: string])[];
  readonly value?: string | undefined;
}

export function PlaceField(props: Props) {
  const { other, newName } = props.visit.words.custody.heaps.places;
  return <SelectOrNew {...props} name="place" other={other} newName="newPlace" newLabel={newName} />;
}
