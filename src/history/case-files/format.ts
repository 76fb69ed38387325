// The case file format: an HTML page, a JSON block at its end, and a signature over both.
import { createHash, hash } from 'node:crypto';
import type { Irregularity, Remedy, TermsOfVotes } from '#governance';
import { isUuid, type Instant } from '#kernel';
import { freeBuffer } from '#runtime';
import { verifyNote, type Excerpt, type VerifierKey } from '../proofs/index.ts';
import { assertBoundedJson } from './bounded-json.ts';
import { REASONS_LEFT_OUT, type ListedEvidence } from './evidence.ts';
import { FILE_KINDS, type StatedFacts, type Subject } from './subject.ts';
import { caseFileRejections as rejections, MAX_FILE_BYTES, MAX_VALUES_IN_BLOCK } from './rejections.ts';

/** The complaint of somebody who is no member. Its entry is for members only, so their file cannot have it. */
export interface OwnClaim {
  readonly dispute: string;
  readonly by: string;
  readonly time: number;
  /** When it was last corrected, if it was. */
  readonly correctedAt?: number;
  readonly ground: Irregularity;
  readonly remedy: Remedy;
  /** Omitted if it was erased. */
  readonly text?: string;
}

/** What a party or a judge chose to add from the dispute's page. The entries hold it only in encrypted form. */
export interface Disclosure {
  /** People's names, by id. */
  readonly people: Readonly<Record<string, string>>;
  /** The texts of complaints and answers, by the position of their entry. */
  readonly statements: Readonly<Record<string, string>>;
  readonly claims?: readonly OwnClaim[];
  /** Omitted by earlier versions, whose files enclose no evidence. */
  readonly evidence?: readonly ListedEvidence[];
}

const LABELLED_PARTS = ['complainant', 'judge', 'person'] as const;

/** What the file calls somebody whose name it lacks. Numbers start at 1, and that of a `person` is written as a letter. */
export interface Label {
  readonly part: (typeof LABELLED_PARTS)[number];
  readonly number: number;
}

/** What the entries alone do not give, so that a verifier can say what the page says. Sentences are in the page's language. */
export interface Wording {
  /** By the person's id. */
  readonly labels: Readonly<Record<string, Label>>;
  /** What each case is about, by its id. */
  readonly matters: Readonly<Record<string, string>>;
  /** The terms of a loan, by the id of its transfer or lot. */
  readonly loans: Readonly<Record<string, string>>;
  /** By transfer, what a sale comes to after a return, or a correction of what was sent. Versions before 3.0 lack it. */
  readonly terms?: Readonly<Record<string, string>>;
  /** Who sold what to whom, by the id of the transfer. Files from earlier versions tell a sale as an offer. */
  readonly sales?: Readonly<Record<string, string>>;
  /** By transfer, what the rules forbid that a handover broke or came before, or else their finding. Versions before 2.0 lack it. */
  readonly rules?: Readonly<Record<string, string>>;
  /** One paragraph for each span of the lot's chain of custody. Only in a member's file, and not before version 3.0. */
  readonly chain?: readonly string[];
  /** Who entered each figure of the lot or the handover. Versions before 3.0 lack it. */
  readonly figures?: readonly string[];
  /** Why a refusal was made, as its page says it. */
  readonly grounds: readonly string[];
  /** What a meeting's votes were on, and the majority that each needed. Files from earlier versions lack it. */
  readonly votes?: TermsOfVotes;
  /** The majority that each of a proposal's votes needed, by its certificate's position. Versions before 1.6 lack it. */
  readonly majorities?: Readonly<Record<string, string>>;
  /** What an election's options are called, by its certificate's position and their code. Earlier versions lack it. */
  readonly options?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

/** A case file's metadata. The service asserts these values; the log does not prove them. */
export interface Cover extends Subject {
  readonly title: string;
  /** The log position that the file describes. The file contains no later entries. */
  readonly position: number;
  readonly at: Instant;
  readonly timeZone: string;
  /** Names of the parties and materials in the outcome, by id or code. */
  readonly names: Readonly<Record<string, string>>;
  readonly disclosed?: Disclosure;
  /** Omitted by earlier versions. */
  readonly wording?: Wording;
  /** How many entries about the subject are left out because the reader may not see them. */
  readonly hidden: number;
  readonly stated: StatedFacts;
}

export type Block = Cover & Excerpt;

const FORMAT = 'biolithic-case-file-1';
const START = `<!doctype html><!-- ${FORMAT} -->\n`;
const BLOCK_START = '\n<script type="application/json" id="case-file">';
const BLOCK_END = '</script>\n';
const NOTE_START = '<!--\n';
const NOTE_END = '-->\n';
/**
 * The shape of the signature block, with exactly one signature line. The signed-note format allows several, but here an
 * extra line could close the surrounding HTML comment and inject content.
 */
const NOTE = /^[^\n]+\n[^\n]+\n\n[^\n]+\n$/;

const buildTextToSign = (digest: string): string => `${FORMAT}\n${digest}\n`;

/** The end of a data URL that is still empty. What people wrote cannot look like this, as its quotes are escaped. */
const EMPTY_DATA = /(?<=;base64,)(?=")/;
/** A multiple of three, so that the pieces' base64 can be joined. */
const BYTES_PER_PIECE = 3 * 16_384;

function* fillDataUrls(page: string, contents: readonly Buffer[]): Generator<string> {
  for (const [index, text] of page.split(EMPTY_DATA).entries()) {
    yield text;
    const content = contents[index];
    if (!content) continue;
    for (let at = 0; at < content.length; at += BYTES_PER_PIECE)
      yield content.toString('base64', at, at + BYTES_PER_PIECE);
    freeBuffer(content);
  }
}

/**
 * Assembles and signs a case file, piece by piece, so that evidence is never held as one long text.
 * @param page HTML without a doctype
 * @param contents the bytes for the page's empty data URLs, in order. Each is freed once it has been sent.
 */
export function* streamCaseFile(
  page: string,
  block: Block,
  signedNote: (text: string) => string,
  contents: readonly Buffer[],
): Generator<string> {
  const json = JSON.stringify(block).replaceAll('<', '\\u003c');
  const digest = createHash('sha256');
  for (const pieces of [[START], fillDataUrls(page, contents), [BLOCK_START, json, BLOCK_END]])
    for (const piece of pieces) {
      digest.update(piece);
      yield piece;
    }
  yield `${NOTE_START}${signedNote(buildTextToSign(digest.digest('base64')))}${NOTE_END}`;
}

const listDisclosedTexts = ({ people, statements, claims = [] }: Disclosure): unknown[] => [
  ...Object.values(people),
  ...Object.values(statements),
  ...claims.map(({ text = '' }) => text),
];

const listWordedTexts = ({
  matters,
  loans,
  sales,
  chain = [],
  figures = [],
  grounds,
  votes,
  options,
  majorities,
}: Wording): unknown[] => [
  ...Object.values(matters),
  ...Object.values(loans),
  ...Object.values(sales ?? {}),
  ...chain,
  ...figures,
  ...grounds,
  ...Object.values(majorities ?? {}),
  ...Object.values(options ?? {}).flatMap((names) => Object.values(names)),
  ...Object.values(votes ?? {}).flatMap(({ effects, majority }) => [...effects, majority]),
];

const isLabel = ({ part, number }: Label): boolean =>
  LABELLED_PARTS.includes(part) && Number.isSafeInteger(number) && number > 0;

function isCover(value: Partial<Cover> | null): boolean {
  const { kind, id, title, position, at, timeZone, names, disclosed, wording, hidden, stated } = value ?? {};
  const texts = [
    title,
    at,
    timeZone,
    ...Object.values(names ?? [0]),
    ...(disclosed ? listDisclosedTexts(disclosed) : []),
    ...(wording ? listWordedTexts(wording) : []),
    ...Object.values(wording?.terms ?? {}),
  ];
  const hasTexts = texts.every((text) => typeof text === 'string');
  const hasCounts = [position, hidden].every(Number.isSafeInteger);
  const hasView = stated?.view === 'member' || stated?.view === 'limited';
  const hasLabels = Object.values(wording?.labels ?? {}).every(isLabel);
  const hasReasons = (disclosed?.evidence ?? []).every(({ leftOut }) => !leftOut || REASONS_LEFT_OUT.includes(leftOut));
  const isSubject = FILE_KINDS.some((one) => one === kind) && isUuid(id);
  return isSubject && hasTexts && hasCounts && hasView && hasLabels && hasReasons;
}

/**
 * Verifies the file's signature with `key`, and only then parses and returns its JSON block. Does not verify the log
 * excerpt in the block.
 * @throws Rejection, NotProven, SyntaxError
 */
export function readSignedBlock(file: Buffer, key: VerifierKey): Block {
  if (file.length > MAX_FILE_BYTES) throw rejections.CaseFileTooLarge();
  if (!file.subarray(0, 256).includes(FORMAT)) throw rejections.NotACaseFile();
  const end = file.lastIndexOf(NOTE_START);
  const comment = end < 0 ? '' : file.toString('utf8', end + NOTE_START.length);
  const note = comment.slice(0, -NOTE_END.length);
  if (!comment.endsWith(NOTE_END) || !NOTE.test(note)) throw rejections.CaseFileCut();
  const signed = file.subarray(0, end);
  if (verifyNote(note, key) !== buildTextToSign(hash('sha256', signed, 'base64'))) throw rejections.CaseFileChanged();

  const start = signed.lastIndexOf(BLOCK_START) + BLOCK_START.length;
  const json = signed.toString('utf8', start, end - BLOCK_END.length);
  assertBoundedJson([json], MAX_VALUES_IN_BLOCK);
  const block = JSON.parse(json) as Block;
  if (!isCover(block)) throw rejections.NotACaseFile();
  return block;
}
