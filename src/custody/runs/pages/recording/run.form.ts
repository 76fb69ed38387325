// The fields of the run and correction forms. A line's fields are named by lot or by index, such as
// `inputs.<lot>.amount`.
import { applyDecorators } from '@nestjs/common';
import { plainToInstance, Transform } from 'class-transformer';
import { ArrayMaxSize, IsBoolean, IsIn, IsUUID, Matches, ValidateIf, ValidateNested } from 'class-validator';
import { CorrectRun, MOST_LINES, MOST_LOTS, NamedRecipe, OnFacility, RecordRun, RunMistake } from '../../index.ts';
import { edgeRejections } from '#http';
import { defined, UNITS, type Unit } from '#kernel';
import { materialCodeOf, type Named } from '#custody/intake/pages/screens';
import { IsText, Optional } from '#validation';
import { typedQuantity } from '#web/kit/amount.tsx';
import { typedMoment } from '#web/kit/earlier.tsx';
import { NEW } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';

class FilledLine {
  @Matches(/^[0-9a-f-]{1,36}$/)
  readonly key!: string;

  @ValidateIf((_, value) => value !== undefined && value !== NEW)
  @Matches(/^[a-z0-9-]{1,64}$/)
  readonly material?: string;

  @Optional()
  @IsText(100)
  readonly name?: string;

  @Optional()
  @IsText(40)
  readonly amount?: string;

  @IsIn(UNITS)
  readonly unit: Unit = 'KGM';

  @Optional()
  @IsText(40)
  readonly mass?: string;

  @Optional()
  @IsBoolean()
  readonly all?: boolean;
}

const listed = ({ value }: { readonly value: Readonly<Record<string, object>> }): FilledLine[] =>
  Object.entries(value).map(([key, line]) => plainToInstance(FilledLine, { ...line, key }));

const Lines = (most: number) => applyDecorators(Transform(listed), ArrayMaxSize(most), ValidateNested({ each: true }));

export class FilledRun extends OnFacility {
  @Optional()
  @IsUUID()
  readonly recipe?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;

  @Lines(MOST_LOTS)
  readonly inputs: readonly FilledLine[] = [];

  @Lines(MOST_LINES)
  readonly outputs: readonly FilledLine[] = [];

  @Lines(MOST_LINES)
  readonly losses: readonly FilledLine[] = [];
}

export class FilledRunCorrection extends RunMistake {
  @Lines(MOST_LOTS + MOST_LINES)
  readonly lots: readonly FilledLine[] = [];

  @Lines(MOST_LINES)
  readonly losses: readonly FilledLine[] = [];

  @Optional()
  @IsBoolean()
  readonly strike?: boolean;
}

/** The form that saves a run as a recipe. */
export class FilledRecipe extends NamedRecipe {
  @IsUUID()
  readonly run!: string;
}

function missing(property: string): never {
  throw edgeRejections.MalformedRequest({
    problems: [{ property, problem: `${property} is missing`, code: 'missing' }],
  });
}

/** A typed amount takes precedence over the "all of it" checkbox. */
function amounts(visit: Visit, list: string, { key, amount, unit, mass, all }: FilledLine) {
  const quantity =
    all && amount === undefined ? undefined : typedQuantity(visit, `${list}.${key}.amount`, amount ?? '', unit);
  const isWeighed = mass !== undefined && quantity?.amount !== '0';
  return defined({ quantity, mass: isWeighed ? typedQuantity(visit, `${list}.${key}.mass`, mass, 'KGM') : undefined });
}

const isFilled = ({ amount = '0', mass, all = false }: FilledLine): boolean =>
  amount !== '0' || mass !== undefined || all;

const lossesOf = (visit: Visit, lines: readonly FilledLine[]) =>
  lines.filter(isFilled).map(({ key, name, amount = '' }) => ({
    name: name ?? missing(`losses.${key}.name`),
    mass: typedQuantity(visit, `losses.${key}.amount`, amount, 'KGM'),
  }));

const nameOfNew = ({ key, name }: FilledLine): string => name ?? missing(`outputs.${key}.name`);

/** The names of the products that were typed in rather than chosen. */
export const newProducts = ({ outputs }: FilledRun): string[] =>
  outputs.filter((line) => isFilled(line) && line.material === NEW).map(nameOfNew);

export const runOf = (
  visit: Visit,
  { facility, recipe, when, inputs, outputs, losses }: FilledRun,
  catalogue: readonly Named[],
): RecordRun =>
  Object.assign(new RecordRun(), {
    facility,
    ...defined({ recipe, occurredAt: typedMoment(visit, when) }),
    inputs: inputs.filter(isFilled).map((line) => ({ lot: line.key, ...amounts(visit, 'inputs', line) })),
    outputs: outputs.filter(isFilled).map((line) => ({
      material:
        line.material === NEW
          ? materialCodeOf(nameOfNew(line), catalogue)
          : (line.material ?? missing(`outputs.${line.key}.material`)),
      ...amounts(visit, 'outputs', { ...line, all: false }),
    })),
    losses: lossesOf(visit, losses),
  });

export const correctionOf = (visit: Visit, { run, reason, lots, losses }: FilledRunCorrection): CorrectRun =>
  Object.assign(new CorrectRun(), {
    run,
    reason,
    lots: lots.map((line) => ({ lot: line.key, ...amounts(visit, 'lots', { ...line, all: false }) })),
    losses: lossesOf(visit, losses),
  });
