// The fields of the run and correction forms. A line's fields are named by lot or by index, such as
// `inputs.<lot>.amount`.
import { readAll, readEach } from '#web/kit/all-faults.ts';
import { applyDecorators } from '@nestjs/common';
import { IntersectionType } from '@nestjs/mapped-types';
import { plainToInstance, Transform } from 'class-transformer';
import { ArrayMaxSize, IsBoolean, IsIn, IsUUID, Matches, ValidateIf, ValidateNested } from 'class-validator';
import { CorrectRun, RecordRun, RunMistake } from '#custody/runs/recording/run.commands.ts';
import { MAX_LINES } from '#custody/runs/balance.commands.ts';
import { MAX_LOTS } from '#custody/movements/movement.ts';
import { NamedRecipe, OnFacility } from '#custody/runs/facilities/facility.commands.ts';
import { malformedField } from '#http';
import { defined, UNITS, type Unit } from '#kernel';
import { materialCodeOf, type Named } from '#web/pages/custody/intake/screens';
import { IsText, Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import { NEW_OPTION } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { CheckedFigures } from '../../trade/checked.form.ts';
import { findRejectsMaterial, USUAL_OPERATIONS } from './rejects.tsx';

class FilledLine {
  @Matches(/^[0-9a-f-]{1,36}$/)
  readonly key!: string;

  @ValidateIf((_, value) => value !== undefined && value !== NEW_OPTION)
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

const toFilledLines = ({ value }: { readonly value: Readonly<Record<string, object>> }): FilledLine[] =>
  Object.entries(value).map(([key, line]) => plainToInstance(FilledLine, { ...line, key }));

const IsFormLines = (most: number) =>
  applyDecorators(Transform(toFilledLines), ArrayMaxSize(most), ValidateNested({ each: true }));

export class FilledRun extends OnFacility {
  @Optional()
  @IsUUID()
  readonly recipe?: string;

  @Optional()
  @IsText(40)
  readonly when?: string;

  @IsFormLines(MAX_LOTS)
  readonly inputs: readonly FilledLine[] = [];

  @IsFormLines(MAX_LINES)
  readonly outputs: readonly FilledLine[] = [];

  @Optional()
  @IsText(40)
  readonly rejects?: string;

  @IsIn(USUAL_OPERATIONS)
  readonly operation: (typeof USUAL_OPERATIONS)[number] = 'D1';

  @IsFormLines(MAX_LINES)
  readonly losses: readonly FilledLine[] = [];
}

export class FilledRunCorrection extends IntersectionType(RunMistake, CheckedFigures) {
  @IsFormLines(MAX_LOTS + MAX_LINES)
  readonly lots: readonly FilledLine[] = [];

  @IsFormLines(MAX_LINES)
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

function throwMissingField(property: string): never {
  throw malformedField(property, `${property} is missing`, 'missing');
}

/** A typed amount takes precedence over the "all of it" checkbox. */
function parseLineAmounts(visit: Visit, list: string, { key, amount, unit, mass, all }: FilledLine) {
  const quantity =
    all && amount === undefined ? undefined : parseTypedQuantity(visit, `${list}.${key}.amount`, amount ?? '', unit);
  const isWeighed = mass !== undefined && quantity?.amount !== '0';
  return defined({
    quantity,
    mass: isWeighed ? parseTypedQuantity(visit, `${list}.${key}.mass`, mass, 'KGM') : undefined,
  });
}

const isZero = (typed: string): boolean => /^0+([.,]0*)?$/.test(typed);

const isFilled = ({ amount = '0', mass, all = false }: FilledLine): boolean =>
  !isZero(amount) || mass !== undefined || all;

const parseLosses = (visit: Visit, lines: readonly FilledLine[]) =>
  readEach(lines.filter(isFilled), ({ key, name, amount = '' }) => ({
    name: name ?? throwMissingField(`losses.${key}.name`),
    mass: parseTypedQuantity(visit, `losses.${key}.amount`, amount, 'KGM'),
  }));

const requireProductName = ({ key, name }: FilledLine): string => name ?? throwMissingField(`outputs.${key}.name`);

/** The names of the products that were typed in rather than chosen. */
export const newProductNames = ({ outputs }: FilledRun): string[] =>
  outputs.filter((line) => isFilled(line) && line.material === NEW_OPTION).map(requireProductName);

function parseRejects(visit: Visit, { rejects = '0', operation }: FilledRun, catalogue: readonly Named[]) {
  if (isZero(rejects)) return [];
  const quantity = parseTypedQuantity(visit, 'rejects', rejects, 'KGM');
  return [{ material: findRejectsMaterial(visit, catalogue).id, quantity, operation }];
}

export function toRecordRunCommand(visit: Visit, filled: FilledRun, catalogue: readonly Named[]): RecordRun {
  const { facility, recipe, when, inputs, outputs, losses } = filled;
  const readProduct = (line: FilledLine) => ({
    material:
      line.material === NEW_OPTION
        ? materialCodeOf(requireProductName(line), catalogue)
        : (line.material ?? throwMissingField(`outputs.${line.key}.material`)),
    ...parseLineAmounts(visit, 'outputs', { ...line, all: false }),
  });
  const { products, rejects, occurredAt, ...lines } = readAll({
    occurredAt: () => parseTypedTime(visit, when),
    inputs: () =>
      readEach(inputs.filter(isFilled), (line) => ({ lot: line.key, ...parseLineAmounts(visit, 'inputs', line) })),
    products: () => readEach(outputs.filter(isFilled), readProduct),
    rejects: () => parseRejects(visit, filled, catalogue),
    losses: () => parseLosses(visit, losses),
  });
  return Object.assign(new RecordRun(), {
    facility,
    ...defined({ recipe, occurredAt }),
    ...lines,
    outputs: [...products, ...rejects],
  });
}

export const toCorrectRunCommand = (visit: Visit, { run, reason, lots, losses }: FilledRunCorrection): CorrectRun =>
  Object.assign(new CorrectRun(), {
    run,
    reason,
    lots: readEach(lots, (line) => ({ lot: line.key, ...parseLineAmounts(visit, 'lots', { ...line, all: false }) })),
    losses: parseLosses(visit, losses),
  });
