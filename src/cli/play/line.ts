// Parses play files. Each line says who sends which request, what response to expect, and which parts of it to save.
import { hash } from 'node:crypto';
import { errorMessageOf } from '#kernel';
import { EXIT, Failure } from '#app/failure.ts';

/**
 * One line of a play file. In its strings, `{name}` stands for a saved value, `{name+90d}` for a saved time plus 90
 * days, and `{{` for a literal brace.
 */
interface PlayLine {
  /**
   * Who sends the request, as a name that an earlier line defined with `binds` or `founder`. If omitted, the request is
   * sent without a token.
   */
  readonly as?: string;
  /** The id of the party that the sender acts for, usually written `{party}`. */
  readonly for?: string;
  /** Method and path: `POST /lots/{silk}/offers`. */
  readonly send?: string;
  readonly body?: unknown;
  /** A file to send instead of a JSON body. */
  readonly file?: { readonly type: string; readonly text?: string; readonly base64?: string };
  /** Seals the body's `choice` before sending it, as a sealed vote requires. */
  readonly sealed?: true;
  /** Moves the simulated clock to this time first. */
  readonly at?: string;
  /** The expected status or rejection name. If omitted, any success will do. */
  readonly expect?: number | string;
  /** What the response must contain. Objects may have extra properties; arrays must match element by element. */
  readonly answer?: unknown;
  /** Retries for up to this many seconds until the response is as expected. */
  readonly within?: number;
  /** Saves parts of the response under names: `{ "silk": "id" }`, `{ "first": "rows.0.key" }`. */
  readonly save?: Readonly<Record<string, string>>;
  /** Binds this name to the `person` and `token` in the response. */
  readonly binds?: string;
  /** Binds this name to the community's founder. */
  readonly founder?: string;
  /** Text to print after the line has been played. */
  readonly tell?: string;
  /** Text that `story` prints instead of every `tell`, unless it is verbose. */
  readonly scene?: string;
}

export interface PlacedLine extends PlayLine {
  /** File and line number, such as `year.jsonl:17`. */
  readonly place: string;
  /** The Idempotency-Key. It is the same each time the line is played, even if the line moves within the file. */
  readonly key: string;
}

const KEYS: Readonly<Record<keyof PlayLine, (value: unknown) => boolean>> = {
  as: isText,
  for: isText,
  send: (value) => isText(value) && /^(GET|POST|PUT|PATCH|DELETE) \/\S*$/.test(value),
  body: () => true,
  file: (value) => isObject(value) && isText(value['type']) && typeof (value['text'] ?? value['base64']) === 'string',
  sealed: (value) => value === true,
  at: (value) =>
    isText(value) && /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,3})?Z$/.test(value) && !Number.isNaN(Date.parse(value)),
  expect: (value) =>
    isText(value) || (typeof value === 'number' && Number.isInteger(value) && value >= 200 && value <= 599),
  answer: () => true,
  within: (value) => typeof value === 'number' && value > 0 && value <= 3600,
  save: (value) => isObject(value) && Object.entries(value).every(([name, path]) => NAME.test(name) && isText(path)),
  binds: (value) => isText(value) && NAME.test(value),
  founder: (value) => isText(value) && NAME.test(value),
  tell: isText,
  scene: isText,
};

const isLineKey = (key: string): key is keyof PlayLine => Object.hasOwn(KEYS, key);

const SHAPES: Partial<Record<keyof PlayLine, string>> = {
  send: 'a method and a path, as in "POST /lots"',
  file: 'an object with type and text, or type and base64',
  sealed: 'true',
  at: 'an instant in UTC, as in "2147-03-01T09:00:00Z"',
  expect: 'an HTTP status or the name of a rejection',
  within: 'a number of seconds up to 3600',
  save: 'an object of names and places in the answer, as in {"silk": "id"}',
};

const BALLOT = /^PUT \/proposals\/[^/]+\/ballot$/;

const NAME = /^[a-z0-9][a-z0-9-]*$/;

/** The prefix of every idempotency key made for a play file. */
const KEY_PREFIX = 'play-';

function isText(value: unknown): value is string {
  return typeof value === 'string' && value !== '';
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * Parses a play file, skipping empty lines and lines that begin with `#`.
 * @throws Failure PlayFileInvalid, naming the file and line
 */
export function parsePlay(text: string, file: string): PlacedLine[] {
  const seen = new Map<string, number>();
  return text.split('\n').flatMap((raw, index) => {
    const source = raw.trim();
    if (source === '' || source.startsWith('#')) return [];
    const place = `${file}:${index + 1}`;
    const line = parseLine(source, place);
    const times = (seen.get(source) ?? 0) + 1;
    seen.set(source, times);
    return [{ ...line, place, key: deriveIdempotencyKey(file, `${times}\n${source}`) }];
  });
}

/** Derives a stable idempotency key for one request of a play file. */
export const deriveIdempotencyKey = (file: string, what: string): string =>
  KEY_PREFIX + hash('sha256', `${file}\n${what}`, 'hex').slice(0, 40);

function parseLine(source: string, place: string): PlayLine {
  const invalidLineFailure = (reason: string): Failure =>
    new Failure('PlayFileInvalid', `${place}: ${reason}`, EXIT.usage);
  let line: unknown;
  try {
    line = JSON.parse(source);
  } catch (error) {
    throw invalidLineFailure(`not JSON (${errorMessageOf(error)})`);
  }
  if (!isObject(line)) throw invalidLineFailure('a line is a JSON object');
  for (const [key, value] of Object.entries(line)) {
    if (!isLineKey(key))
      throw invalidLineFailure(`unknown property "${key}"; there are ${Object.keys(KEYS).join(', ')}`);
    if (!KEYS[key](value)) throw invalidLineFailure(`"${key}" must be ${SHAPES[key] ?? 'a text'}`);
  }
  const played = line as PlayLine;
  if (played.send === undefined) {
    const needless = (
      ['as', 'for', 'body', 'file', 'sealed', 'expect', 'answer', 'within', 'save', 'binds'] as const
    ).find((key) => key in played);
    if (needless) throw invalidLineFailure(`"${needless}" goes with "send"`);
    if (!('at' in played || 'founder' in played || 'tell' in played || 'scene' in played))
      throw invalidLineFailure('the line does nothing: it needs "send", "at", "founder" or "tell"');
  }
  if (played.body !== undefined && played.file !== undefined)
    throw invalidLineFailure('a line sends either "body" or "file"');
  if (
    played.sealed &&
    !(
      played.as !== undefined &&
      BALLOT.test(played.send ?? '') &&
      isObject(played.body) &&
      isText(played.body['choice'])
    )
  ) {
    throw invalidLineFailure(
      '"sealed" is for somebody\'s ballot, as in {"as":"zara","send":"PUT /proposals/{silk}/ballot","body":{"choice":"yes"},"sealed":true}',
    );
  }
  if (played.send?.startsWith('GET ') && (played.body !== undefined || played.file !== undefined))
    throw invalidLineFailure('a GET has no body');
  return played;
}

export const findFirstLineThatMovesClock = (lines: readonly PlacedLine[]): PlacedLine | undefined =>
  lines.find(({ at }) => at !== undefined);
