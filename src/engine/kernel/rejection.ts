// Rejections: every refusal has a name, a reason and the rule it rests on.

export type Details = Readonly<Record<string, unknown>>;

/**
 * A named refusal. A decision returns it with `refuse`, and its helpers and loaders may throw it. The executor treats
 * both alike, but a thrown one records nothing. So a refusal that records events, such as a siphon attempt, must be
 * returned.
 */
export class Rejection extends Error {
  /** The rejection's name, the last part of its problem type. */
  override readonly name: string;
  /**
   * The HTTP status: 400 for a malformed request, 401 or 403 for access, 404 for not found, 409 for the wrong state,
   * 412 or 428 for a precondition, 422 for breaking a community rule, and 503 for unavailable.
   */
  readonly status: number;
  /** Why it was refused and what to do now, in full sentences. */
  readonly rule: string;
  /** Plain JSON with the specifics of this refusal. */
  readonly details: Details;
  /** The log position at which the refusal was recorded, if it was. */
  readonly recordedAt?: number;
  /** The stream of the command that was refused. The executor sets it, and clients never see it. */
  stream?: string;

  constructor(name: string, status: number, reason: string, rule: string, details: Details = {}, recordedAt?: number) {
    super(reason);
    this.name = name;
    this.status = status;
    this.rule = rule;
    this.details = details;
    if (recordedAt !== undefined) this.recordedAt = recordedAt;
  }

  /** Copies the rejection, adding the log position at which it was recorded. */
  withRecordedPosition(position: number): Rejection {
    return new Rejection(this.name, this.status, this.message, this.rule, this.details, position);
  }

  toJSON(): RejectionJson {
    return { name: this.name, status: this.status, reason: this.message, rule: this.rule, details: this.details };
  }

  static fromJSON(json: RejectionJson): Rejection {
    return new Rejection(json.name, json.status, json.reason, json.rule, json.details);
  }
}

export interface RejectionJson {
  readonly name: string;
  readonly status: number;
  readonly reason: string;
  readonly rule: string;
  readonly details: Details;
}

export type RejectionDeclaration = readonly [status: number, reason: string, rule: string];

export type Rejections<D> = { readonly [Name in keyof D]: (details?: Details) => Rejection };

const declared = new Map<string, RejectionDeclaration>();

/**
 * Declares rejections: `{ VotingNotOpen: [409, reason, rule] }`. Pages show both texts, so both need translating.
 * `reason` says what happened, starting in lower case and without a full stop. `rule` says why, and what the person can
 * do now.
 */
export function defineRejections<const D extends Record<string, RejectionDeclaration>>(declarations: D): Rejections<D> {
  const made: Record<string, (details?: Details) => Rejection> = {};
  for (const [name, declaration] of Object.entries(declarations)) {
    const before = declared.get(name);
    if (before && before.join() !== declaration.join()) throw new Error(`rejection ${name} is declared twice`);
    declared.set(name, declaration);
    const [status, reason, rule] = declaration;
    made[name] = (details) => new Rejection(name, status, reason, rule, details);
  }
  return made as Rejections<D>;
}

/** All rejections declared so far, by name: for the OpenAPI document and the docs. */
export function declaredRejections(): ReadonlyMap<string, RejectionDeclaration> {
  return declared;
}
