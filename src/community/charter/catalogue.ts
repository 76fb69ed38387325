// The catalogue of materials, with one stream per material code. Lots and clauses refer to these codes.
import { describeEvents, ignoreUnknown, type Event, type Fold, type Recorded } from '#kernel';
import type { ProposedName } from '../directory/renaming.ts';

export type MaterialCode = string;

export const materialStream = (material: MaterialCode): string => `material-${material}`;

/** A material has either a European List of Waste code (six digits, `*` = hazardous) or a product class. */
type MaterialRegistered = Event<
  'MaterialRegistered',
  { readonly material: MaterialCode; readonly name: string } & (
    | { readonly wasteCode: string; readonly productClass?: never }
    | { readonly productClass: string; readonly wasteCode?: never }
  )
>;

export type MaterialEvent =
  | MaterialRegistered
  | Event<'MaterialRenamed', { readonly material: MaterialCode; readonly name: string }>
  /** A steward wants to rename a material that a protocol refers to. A second steward must confirm the new name. */
  | Event<'MaterialRenameProposed', { readonly material: MaterialCode; readonly name: string }>
  | Event<'MaterialRenameDropped', { readonly material: MaterialCode }>;

export const materialEvents = describeEvents<MaterialEvent>({
  MaterialRegistered: { wire: 'custody.material-registered.v1', visibility: 'public' },
  MaterialRenamed: { wire: 'custody.material-renamed.v1', visibility: 'public' },
  MaterialRenameProposed: { wire: 'custody.material-rename-proposed.v1', visibility: 'community' },
  MaterialRenameDropped: { wire: 'custody.material-rename-dropped.v1', visibility: 'community' },
});

export type Material =
  | { readonly status: 'absent' }
  | { readonly status: 'registered'; readonly name: string; readonly proposedName?: ProposedName };

function evolve(state: Material, event: Recorded<MaterialEvent>): Material {
  if (event.type === 'MaterialRegistered' || event.type === 'MaterialRenamed')
    return { status: 'registered', name: event.data.name };
  if (state.status === 'absent') return state;
  if (event.type === 'MaterialRenameProposed')
    return { ...state, proposedName: { name: event.data.name, by: event.actor } };
  return event.type === 'MaterialRenameDropped'
    ? { status: 'registered', name: state.name }
    : ignoreUnknown(state, event);
}

export const material: Fold<MaterialEvent, Material> = { name: 'material', initial: { status: 'absent' }, evolve };
