// Dry runs. A command sent with `Biolithic-Dry-Run` is validated and decided as usual, but the result is only reported.
import { Type } from 'class-transformer';
import { IsArray, IsBoolean, IsInt, IsObject, IsString, Min, ValidateNested } from 'class-validator';
import type { FastifyReply } from 'fastify';
import { maySee, type Rejection, type Viewer } from '#kernel';
import type { Rehearsal } from '#runtime';
import { Doc, Optional } from '#validation';
import { malformedField } from '../problems/rejections.ts';
import { POSITION_HEADER } from '../responses/responses.ts';

export const DRY_RUN_HEADER = 'biolithic-dry-run';
export const DRY_RUN_TYPE = 'application/vnd.biolithic.dry-run+json';

const HEADER_VALUES: Readonly<Record<string, boolean>> = { '?1': true, true: true, '?0': false, false: false };

/**
 * Parses the dry-run header. An unknown value is an error, because treating it as "no" would run the command for real.
 * @throws MalformedRequest
 */
export function isDryRun(header: string | readonly string[] | undefined): boolean {
  if (header === undefined) return false;
  const said = typeof header === 'string' ? HEADER_VALUES[header.toLowerCase()] : undefined;
  if (said === undefined) throw malformedField('Biolithic-Dry-Run', 'Biolithic-Dry-Run must be true or false');
  return said;
}

export class ForetoldEvent {
  @Doc('The event’s name, such as `PartyRegistered`.')
  @IsString()
  readonly type!: string;

  @Doc('What the event would contain. Absent if you could not read it.')
  @Optional()
  @IsObject()
  readonly data?: unknown;
}

export class ForetoldRefusal {
  @Doc('The refusal’s name, for programs to match on.')
  @IsString()
  readonly name!: string;

  @Doc('The refusal’s HTTP status code.')
  @IsInt()
  readonly status!: number;

  @Doc('What happened, in words for people to read.')
  @IsString()
  readonly detail!: string;

  @Doc('Why it was refused, and what you can do now.')
  @IsString()
  readonly rule!: string;

  @Doc('The specifics of this refusal. The properties depend on its `name`.')
  @IsObject()
  readonly details!: unknown;
}

/** The response to a dry run: what the command would do if it were sent now. */
export class DryRun {
  @Doc('Whether the command would be accepted.')
  @IsBoolean()
  readonly accepted: boolean;

  @Doc('The log position the command was checked at. The result may differ later.')
  @IsInt()
  @Min(0)
  readonly asOf: number;

  @Doc('The events it would record, including any record of a refusal. Follow-up work by the service is not shown.')
  @IsArray()
  @ValidateNested({ each: true })
  @Type(() => ForetoldEvent)
  readonly events: readonly ForetoldEvent[];

  @Doc('Why it would be refused.')
  @Optional()
  @ValidateNested()
  @Type(() => ForetoldRefusal)
  readonly refusal?: ForetoldRefusal;

  @Doc('The command’s log position, if it has already run with this Idempotency-Key.')
  @Optional()
  @IsInt()
  @Min(1)
  readonly doneAt?: number;

  constructor({ position, events, rejection, doneAt }: Rehearsal, viewer: Viewer) {
    this.accepted = rejection === undefined;
    this.asOf = position;
    this.events = events.map(({ type, data, audience }) => (maySee(viewer, audience) ? { type, data } : { type }));
    if (rejection) this.refusal = toDryRunRefusal(rejection);
    if (doneAt !== undefined) this.doneAt = doneAt;
  }
}

const toDryRunRefusal = ({ name, status, message, rule, details }: Rejection): ForetoldRefusal => ({
  name,
  status,
  detail: message,
  rule,
  details,
});

/**
 * Ends a request with a dry run's result. It is thrown so that the rest of the route is skipped, and no token or code
 * is issued for something that did not happen.
 */
export class DryRunFinished extends Error {
  private readonly answer: DryRun;

  constructor(answer: DryRun) {
    super('a dry run');
    this.answer = answer;
  }

  send(reply: FastifyReply): void {
    void reply
      .code(200)
      .header('content-type', DRY_RUN_TYPE)
      .header('cache-control', 'no-store')
      .header(POSITION_HEADER, String(this.answer.asOf))
      .send(JSON.stringify(this.answer));
  }
}
