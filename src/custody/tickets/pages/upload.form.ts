// What the forms of a ticket file send. Each step carries the file and the answers so far to the next.
import { IntersectionType, OmitType } from '@nestjs/mapped-types';
import { Transform } from 'class-transformer';
import { IsArray, IsIn, IsObject, IsString, Matches } from 'class-validator';
import { splitAnswer, TICKET_UPLOAD, TicketFileOptions, type Upload } from '../index.ts';
import { edgeRejections, type FileContent } from '#http';
import type { Rejection } from '#kernel';
import { Optional } from '#validation';
import { sentBytes } from '#web/kit/kept-file.ts';
import { ChosenPlace } from '../../lots/pages/adding.ts';

const LONGEST_SOURCE = 200;

/** In place of a material code. */
export const NEW_MATERIAL = '-new';

/** A name in a file may contain any character, and a field's name may not. */
export const fieldKey = (written: string): string => `x${Buffer.from(written).toString('hex')}`;
export const sourceField = (written: string): string => `named.${fieldKey(written)}`;
export const materialFields = (written: string): string => `added.${fieldKey(written)}`;

function sourceAnswer([field, typed]: readonly [string, unknown]): string[] {
  if (typeof typed !== 'string') return [];
  const name = typed.replaceAll('=', ' ').trim();
  return name === '' ? [] : [`${Buffer.from(field.slice(1), 'hex').toString()}=${name}`];
}

export class FilledUpload extends IntersectionType(OmitType(TicketFileOptions, ['place'] as const), ChosenPlace) {
  @Optional()
  @IsString()
  readonly kept?: string;

  @Transform(({ value }: { value: object }) => Object.entries(value).flatMap(sourceAnswer))
  @IsArray()
  readonly named: readonly string[] = [];

  /** Asks for the column step although nothing is unclear. */
  @Optional()
  @IsIn(['columns'])
  readonly show?: 'columns';

  /** Sent by heap: whether it held the file's early loads when it was counted. */
  @Transform(({ value }: { value: object }) => Object.entries(value).map((answer) => answer.join('=')))
  @Matches(/^[0-9a-f-]{36}=(yes|no)$/, { each: true })
  readonly counted: readonly string[] = [];

  /** Each is checked only if its material is to be added. */
  @IsObject()
  readonly added: Readonly<Record<string, object>> = {};
}

/** A later answer about the same name replaces an earlier one. */
const latest = (answers: readonly string[]): string[] =>
  [...new Map(answers.map(splitAnswer))].map((pair) => pair.join('='));

const isTooLong = (answer: string): boolean => splitAnswer(answer)[1].length > LONGEST_SOURCE;

/** Source names that are too long are not used. The page comes back with them, and still has the file. */
export function sourceRefusal({ named }: FilledUpload): Rejection | undefined {
  const problems = named.filter(isTooLong).map((answer) => ({
    property: sourceField(splitAnswer(answer)[0]),
    problem: `a source must be shorter than or equal to ${LONGEST_SOURCE} characters`,
    code: 'maxLength',
  }));
  return problems.length > 0 ? edgeRejections.MalformedRequest({ problems }) : undefined;
}

export async function uploadOf(filled: FilledUpload, file: FileContent | undefined): Promise<Upload> {
  const {
    kept,
    named,
    added: _added,
    newPlace: _newPlace,
    show: _show,
    counted: _counted,
    material = [],
    source = [],
    heap = [],
    ...rest
  } = filled;
  const sources = [...source, ...named.filter((answer) => !isTooLong(answer))];
  const options = { ...rest, material: latest(material), source: latest(sources), heap: latest(heap) };
  return { bytes: await sentBytes(file, kept, TICKET_UPLOAD), options };
}
