// Which spreadsheet a request asks for, and how one is sent.
import type { Readable } from 'node:stream';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { encodeFileName } from '#kernel';
import type { Answer } from './answer.ts';
import { prepareCompressedReply, type CompressedFile } from './compression.ts';
import type { ListPages } from './whole-list.ts';
import type { Schema } from '../openapi/api-schemas.ts';
import { XLSX } from '../requests/extension.ts';
import { NEGOTIATED_BY } from '../requests/representation.ts';

export type SheetFormat = 'csv' | 'xlsx';

export interface WholeList {
  /** The route's path: `/facilities/:facility/runs`. */
  readonly route: string;
  readonly pages: ListPages;
  /** The schema of one row. It supplies the headings when the list is empty. */
  readonly schema: Schema | undefined;
  /** The route's own response, for a workbook that has more than the rows. */
  readonly answer: Answer;
}

export interface SheetFile {
  /** The file name without its extension. Defaults to the last segment of the URL. */
  readonly name?: string;
  readonly content: CompressedFile | Buffer;
}

export function requestedSheetFormat({ headers: { accept = '' }, method }: FastifyRequest): SheetFormat | undefined {
  if (method !== 'GET') return undefined;
  if (accept.startsWith(XLSX)) return 'xlsx';
  return accept.startsWith('text/csv') ? 'csv' : undefined;
}

/** Sets the download headers and returns the body to send. */
export function prepareSheetDownload(
  request: FastifyRequest,
  reply: FastifyReply,
  format: SheetFormat,
  file: SheetFile,
): Readable | Buffer {
  const name = request.url.replace(/\?.*/s, '').split('/').filter(Boolean).at(-1) ?? 'list';
  const forPeople = file.name === undefined ? '' : `; filename*=UTF-8''${encodeFileName(file.name)}.${format}`;
  void reply
    .headers({
      'content-type': format === 'csv' ? 'text/csv; charset=utf-8' : XLSX,
      'content-disposition': `attachment; filename="${name.replace(/[^\w-]/g, '')}.${format}"${forPeople}`,
      'cache-control': 'no-store',
      vary: NEGOTIATED_BY,
    })
    .serializer((written: string) => written);
  return Buffer.isBuffer(file.content) ? file.content : prepareCompressedReply(reply, file.content);
}
