// The mass balance of a run, and how it compares with a recipe. Every mass is in kilograms.
import {
  add,
  compare,
  dimensionOf,
  scaleInProportion,
  isNegative,
  isPositive,
  massOf,
  negated,
  quantity,
  subtract,
  multiplyQuantity,
  type Quantity,
} from '#kernel';
import { runRejections } from './rejections.ts';

export interface WeighedLine {
  readonly material: string;
  readonly quantity: Quantity;
  readonly mass: Quantity;
}

export interface Loss {
  readonly name: string;
  readonly mass: Quantity;
}

export interface Batch<L extends WeighedLine = WeighedLine> {
  readonly inputs: readonly L[];
  readonly outputs: readonly L[];
  readonly losses: readonly Loss[];
}

/** A facility's standard batch of inputs, products and losses. Only its proportions matter. */
export interface Recipe extends Batch {
  readonly recipe: string;
  readonly name: string;
  /** The allowed deviation, as a percentage of the input mass. */
  readonly tolerance: number;
}

/** The percentage of its input mass that a run without a recipe may leave unexplained. */
export const USUAL_TOLERANCE = 5;

export const NO_MASS: Quantity = { amount: '0', unit: 'KGM' };

export const totalMass = (lines: readonly Pick<WeighedLine, 'mass'>[]): Quantity =>
  lines.reduce((sum, { mass }) => add(sum, mass), NO_MASS);

export const unexplainedMassOf = ({ inputs, outputs, losses }: Batch): Quantity =>
  subtract(totalMass(inputs), totalMass([...outputs, ...losses]));

/** Completes a line with its mass in kilograms. @throws Rejection MassNeeded, MassContradictsQuantity */
export function withMassInKilograms(
  line: Omit<WeighedLine, 'mass'> & { readonly mass?: Quantity | undefined },
): WeighedLine {
  const { material } = line;
  const stated = line.mass && massOf(line.mass);
  const mass = isPositive(line.quantity) ? (massOf(line.quantity) ?? stated) : NO_MASS;
  if (!mass || isPositive(mass) !== isPositive(line.quantity)) throw runRejections.MassNeeded({ material });
  if (stated && compare(stated, mass) !== 0) throw runRejections.MassContradictsQuantity({ material });
  return { material, quantity: line.quantity, mass };
}

export const normaliseLosses = (losses: readonly Loss[] = []): Loss[] =>
  losses
    .map(({ name, mass }) => ({ name: name.trim(), mass: add(NO_MASS, quantity(mass.amount, mass.unit)) }))
    .filter(({ mass }) => isPositive(mass));

/** @throws Rejection RunIsIncomplete, MoreOutThanIn */
export function assertMassBalance({ inputs, outputs, losses }: Batch): void {
  const massIn = totalMass(inputs);
  const massOut = totalMass([...outputs, ...losses]);
  if (!isPositive(massIn) || !isPositive(massOut)) throw runRejections.RunIsIncomplete();
  if (compare(massOut, massIn) > 0) throw runRejections.MoreOutThanIn({ massIn, massOut });
}

const massOfMaterial = (lines: readonly WeighedLine[], material: string): Quantity =>
  totalMass(lines.filter((line) => line.material === material));

/** The mass of a material that the recipe expects for a batch of this size. */
export const massExpectedByRecipe = (
  recipe: Recipe,
  batch: Batch,
  side: 'inputs' | 'outputs',
  material: string,
): Quantity =>
  scaleInProportion(massOfMaterial(recipe[side], material), totalMass(batch.inputs), totalMass(recipe.inputs));

/** Whether the unexplained mass, and each material's deviation from the recipe, are all within the tolerance. */
export function isWithinTolerance(batch: Batch, recipe: Recipe | undefined): boolean {
  const allowed = multiplyQuantity(totalMass(batch.inputs), recipe?.tolerance ?? USUAL_TOLERANCE);
  const isGapAllowed = (gap: Quantity) =>
    compare(multiplyQuantity(isNegative(gap) ? negated(gap) : gap, 100), allowed) <= 0;
  if (!isGapAllowed(unexplainedMassOf(batch))) return false;
  return (
    !recipe ||
    (['inputs', 'outputs'] as const).every((side) => {
      const materials = [...new Set([...batch[side], ...recipe[side]].map(({ material }) => material))];
      return materials.every((material) =>
        isGapAllowed(
          subtract(massOfMaterial(batch[side], material), massExpectedByRecipe(recipe, batch, side, material)),
        ),
      );
    })
  );
}

/** Adds up the lines for each material and dimension, leaving out empty ones. */
export function sumLinesByMaterial(lines: readonly WeighedLine[]): WeighedLine[] {
  const sums = new Map<string, WeighedLine>();
  for (const { material, quantity: amount, mass } of lines.filter((line) => isPositive(line.mass))) {
    const key = `${material} ${dimensionOf(amount.unit)}`;
    const sum = sums.get(key);
    sums.set(key, {
      material,
      quantity: sum ? add(sum.quantity, amount) : amount,
      mass: add(sum?.mass ?? NO_MASS, mass),
    });
  }
  return [...sums.values()];
}
