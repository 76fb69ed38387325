// The fields of the ticket import forms. Each step passes the file and the answers so far on to the next.
import { IntersectionType, OmitType } from '@nestjs/mapped-types';
import { Transform } from 'class-transformer';
import { IsArray, IsIn, IsObject, IsString, Matches } from 'class-validator';
import { CHARSETS } from '#community';
import { splitAnswer } from '#custody/tickets/matching.ts';
import { TICKET_UPLOAD } from '#custody/tickets/rejections.ts';
import { TicketFileOptions } from '#custody/tickets/ticket-file.commands.ts';
import type { Upload } from '#custody/tickets/ticket-uploads.service.ts';
import { CONSTRAINT, edgeRejections, limitConstraint, type FileContent } from '#http';
import { isBlank, type Rejection } from '#kernel';
import { Optional } from '#validation';
import { readSubmittedFile } from '#web/kit/kept-file.ts';
import { ChosenPlace } from '../lots/inline-registration.ts';

const MAX_SOURCE_LENGTH = 200;

/** Used instead of a material code when the keeper chooses to add the material. */
export const NEW_MATERIAL = '-new';

/**
 * Turns a name from the file into part of a form field's name. It is hex-encoded, because the name may contain
 * characters that are not allowed there.
 */
export const encodeFieldKey = (written: string): string => `x${Buffer.from(written).toString('hex')}`;
export const sourceFieldName = (written: string): string => `named.${encodeFieldKey(written)}`;
export const newMaterialFieldPrefix = (written: string): string => `added.${encodeFieldKey(written)}`;

function decodeSourceAnswer([field, typed]: readonly [string, unknown]): string[] {
  if (typeof typed !== 'string') return [];
  const name = typed.replaceAll('=', ' ').trim();
  return isBlank(name) ? [] : [`${Buffer.from(field.slice(1), 'hex').toString()}=${name}`];
}

export class FilledUpload extends IntersectionType(OmitType(TicketFileOptions, ['place'] as const), ChosenPlace) {
  @Optional()
  @IsString()
  readonly kept?: string;

  @Optional()
  @IsIn(CHARSETS)
  readonly charset?: string;

  @Transform(({ value }: { value: object }) => Object.entries(value).flatMap(decodeSourceAnswer))
  @IsArray()
  readonly named: readonly string[] = [];

  /** Requests the column-mapping step even though no column is ambiguous. */
  @Optional()
  @IsIn(['columns'])
  readonly show?: 'columns';

  /** One answer per heap: whether its last stock count included the file's earlier loads. */
  @Transform(({ value }: { value: object }) => Object.entries(value).map((answer) => answer.join('=')))
  @Matches(/^[0-9a-f-]{36}=(yes|no)$/, { each: true })
  readonly counted: readonly string[] = [];

  /** The details of new materials. Each is validated only if the keeper chose to add that material. */
  @IsObject()
  readonly added: Readonly<Record<string, object>> = {};
}

/** A later answer about the same name replaces an earlier one. */
const keepLatestAnswers = (answers: readonly string[]): string[] =>
  [...new Map(answers.map(splitAnswer))].map((pair) => pair.join('='));

const isTooLong = (answer: string): boolean => splitAnswer(answer)[1].length > MAX_SOURCE_LENGTH;

/** Rejects source names that are too long. The page is shown again with those names, and keeps the file. */
export function checkSourceNames({ named }: FilledUpload): Rejection | undefined {
  const problems = named.filter(isTooLong).map((answer) => ({
    property: sourceFieldName(splitAnswer(answer)[0]),
    problem: `a source must be shorter than or equal to ${MAX_SOURCE_LENGTH} characters`,
    code: 'maxLength',
    [CONSTRAINT]: limitConstraint('maxLength', MAX_SOURCE_LENGTH),
  }));
  return problems.length > 0 ? edgeRejections.MalformedRequest({ problems }) : undefined;
}

export async function toUpload(filled: FilledUpload, file: FileContent | undefined): Promise<Upload> {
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
  const options = {
    ...rest,
    material: keepLatestAnswers(material),
    source: keepLatestAnswers(sources),
    heap: keepLatestAnswers(heap),
  };
  return { bytes: await readSubmittedFile(file, kept, TICKET_UPLOAD), options };
}
