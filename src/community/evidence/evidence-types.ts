// The media types accepted as evidence, and how each is served for download.
import { encodeFileName, type Viewer } from '#kernel';

type Types = Readonly<Record<string, readonly [usual: string, ...others: string[]]>>;

/** Safe media types, by file extension. Browsers display or save these without running anything. */
const SAFE_TYPES: Types = {
  jpg: ['image/jpeg'],
  png: ['image/png'],
  webp: ['image/webp'],
  gif: ['image/gif'],
  avif: ['image/avif'],
  bmp: ['image/bmp'],
  heic: ['image/heic', 'image/heic-sequence'],
  heif: ['image/heif', 'image/heif-sequence'],
  tiff: ['image/tiff'],
  dng: ['image/x-adobe-dng'],
  mp3: ['audio/mpeg'],
  m4a: ['audio/mp4', 'audio/x-m4a', 'audio/m4a'],
  aac: ['audio/aac'],
  amr: ['audio/amr'],
  flac: ['audio/flac'],
  ogg: ['audio/ogg'],
  opus: ['audio/opus'],
  wav: ['audio/wav', 'audio/x-wav'],
  mp4: ['video/mp4'],
  mov: ['video/quicktime'],
  webm: ['video/webm', 'audio/webm'],
  '3gp': ['video/3gpp', 'audio/3gpp'],
  avi: ['video/x-msvideo'],
  mkv: ['video/x-matroska'],
  pdf: ['application/pdf'],
  txt: ['text/plain'],
  csv: ['text/csv'],
  tsv: ['text/tab-separated-values'],
  rtf: ['application/rtf', 'text/rtf'],
  xls: ['application/vnd.ms-excel'],
  xlsx: ['application/vnd.openxmlformats-officedocument.spreadsheetml.sheet'],
  xlsm: ['application/vnd.ms-excel.sheet.macroenabled.12'],
  xlsb: ['application/vnd.ms-excel.sheet.binary.macroenabled.12'],
  doc: ['application/msword'],
  docx: ['application/vnd.openxmlformats-officedocument.wordprocessingml.document'],
  ppt: ['application/vnd.ms-powerpoint'],
  pptx: ['application/vnd.openxmlformats-officedocument.presentationml.presentation'],
  ods: ['application/vnd.oasis.opendocument.spreadsheet'],
  odt: ['application/vnd.oasis.opendocument.text'],
  odp: ['application/vnd.oasis.opendocument.presentation'],
  numbers: ['application/vnd.apple.numbers'],
  pages: ['application/vnd.apple.pages'],
  msg: ['application/vnd.ms-outlook'],
  zip: ['application/zip', 'application/x-zip-compressed'],
};

/**
 * A browser might run scripts in these or load resources from them, so they are served as `application/octet-stream`.
 */
const SCRIPTABLE_TYPES: Types = {
  html: ['text/html'],
  xhtml: ['application/xhtml+xml'],
  svg: ['image/svg+xml'],
  xml: ['application/xml', 'text/xml'],
  eml: ['message/rfc822'],
  json: ['text/json'],
};

const KNOWN = Object.entries({ ...SAFE_TYPES, ...SCRIPTABLE_TYPES });
export const extensionOf = (mediaType: string): string =>
  KNOWN.find(([, types]) => types.includes(mediaType))?.[0] ?? 'bin';

export const EVIDENCE_TYPE_BY_EXTENSION = Object.fromEntries(KNOWN.map(([ending, [usual]]) => [ending, usual]));

/** Prefers the file extension: some browsers have no media type for HEIC, and Windows reports CSV files as Excel. */
export const evidenceTypeOf = (name: string, reported: string): string =>
  KNOWN.find(([ending]) => name.toLowerCase().endsWith(`.${ending}`))?.[1][0] ?? reported;

/**
 * Accepts any media type except URL-encoded forms. curl sends that type by default, and the server would parse such a
 * body as text, which would corrupt the file.
 */
export const isEvidenceType = (mediaType: string): boolean =>
  mediaType.length <= 100 && /^[a-z]+\/[\w.+-]+$/.test(mediaType) && mediaType !== 'application/x-www-form-urlencoded';

/** The largest picture whose metadata we strip, in bytes. There is a limit because the whole file is held in memory. */
export const MAX_PICTURE_BYTES = 64 * 1024 * 1024;

/** Whether we can make a copy of the file without metadata, in a format that every browser can display. */
export const canStripMetadata = ({ mediaType, size }: { readonly mediaType: string; readonly size: number }): boolean =>
  size <= MAX_PICTURE_BYTES && ['jpg', 'png', 'webp'].includes(extensionOf(mediaType));

/** Whether a file of this kind can say where it was made. */
export const mayHoldPosition = ({ mediaType }: { readonly mediaType: string }): boolean =>
  /^(image|video)\//.test(mediaType) && !['gif', 'bmp', 'svg'].includes(extensionOf(mediaType));

const FILMS_TO_CLEAN = ['mp4', 'mov', '3gp', 'webm', 'mkv'];

/** Whether only those who get the original can open a file of this kind. Its content has the last word. */
export const cannotBeCleaned = (file: { readonly mediaType: string; readonly size: number }): boolean =>
  mayHoldPosition(file) && !canStripMetadata(file) && !FILMS_TO_CLEAN.includes(extensionOf(file.mediaType));

/** Only they get a photo or a film as it was uploaded. So do the judges of a case that it is attached to. */
export const getsOriginal = ({ person, roles }: Viewer, uploaders: readonly string[]): boolean =>
  (person !== undefined && uploaders.includes(person)) || roles.includes('auditor');

/** A download's name always ends as its media type says, so that a program cannot pass for a document. */
const withEnding = (name: string, ending: string): string =>
  name.toLowerCase().endsWith(`.${ending}`) ? name : `${name}.${ending}`;

/**
 * The headers for serving evidence. It is always a download, so an uploaded file can never run as a page or script on
 * this origin.
 */
export function downloadHeaders(
  hash: string,
  mediaType: string,
  name?: string,
): { readonly type: string; readonly disposition: string } {
  const ending = extensionOf(mediaType);
  const forPeople = name === undefined ? '' : `; filename*=UTF-8''${encodeFileName(withEnding(name, ending))}`;
  return {
    type: ending in SAFE_TYPES ? mediaType : 'application/octet-stream',
    disposition: `attachment; filename="${hash}.${ending}"${forPeople}`,
  };
}
