// A refusal as a page: what happened, why, and the way on. What was typed is never lost.
import type { FastifyRequest } from 'fastify';
import { formatMoneyIn } from '#custody/trade';
import { submittedFieldsOf } from '#http';
import type { Rejection } from '#kernel';
import { describeShortfall } from './shortfall.ts';
import { describeHoldRefusal } from './kit/hold-words.ts';
import { describeEndedAccess } from './ended-access.ts';
import type { Visit } from './visit.ts';
import { NewPinFields } from './kit/pin.tsx';

/** Fields that a reader did not type. */
const isHidden = (name: string): boolean => ['idempotency-key', 'on-behalf-of', 'kept'].includes(name);

/** A form that met an ended sign-in or an outage: it can be sent again as it is, under its old key. */
export function Kept({
  visit,
  url,
  typed,
  button = visit.words.refused.again,
}: {
  readonly visit: Visit;
  readonly url: string;
  readonly typed: readonly (readonly [string, string])[];
  readonly button?: string;
}) {
  const { refused } = visit.words;
  return (
    <form method="post" action={url} class="kept">
      {typed.map(([name, value]) =>
        name === 'new-pin' ? (
          <NewPinFields visit={visit} />
        ) : isHidden(name) || value.length < 40 ? (
          <input type="hidden" name={name} value={value} />
        ) : (
          <label class="field">
            {refused.typed}
            <textarea class="f" name={name} rows={6}>
              {value}
            </textarea>
          </label>
        ),
      )}
      <div class="acts">
        <button class="btn">{button}</button>
      </div>
    </form>
  );
}

export const OVERTAKEN_NOTE = 'overtaken';

/** For the slower of two people. Nothing went wrong, so it does not look like an error. */
export const OvertakenNote = ({ visit: { words, refused } }: { readonly visit: Visit }) => (
  <p class="meanwhile" role="alert" id={OVERTAKEN_NOTE} tabindex={-1} autofocus>
    <b>{words.refused.overtaken}</b> {refused?.overtakenBy}
  </p>
);

/** A form that met one of these may have been saved, now or on an earlier try. So it is not called a failure. */
const UNCONFIRMED = ['OutcomeUnknown', 'LogUnavailable', 'TooMuchContention', 'ShuttingDown', 'ClockUntrusted'];

const findEndedAccess = (visit: Visit, { name }: Rejection): string | undefined =>
  name === 'MembersOnly' || name === 'NotFound' ? describeEndedAccess(visit) : undefined;

export function titleOfRefusal(visit: Visit, { method }: FastifyRequest, rejection: Rejection): string {
  const { refused } = visit.words;
  const { name, status } = rejection;
  if (method === 'POST' && UNCONFIRMED.includes(name)) return refused.unconfirmed;
  return findEndedAccess(visit, rejection)
    ? refused.accessEnded.title
    : refused.title({ status, isOurFault: status >= 500 });
}

/** Signing in does not help with these, and what another site has sent is never offered to be sent again. */
const NOT_FOR_LACK_OF_SIGN_IN = ['ForeignOrigin', 'FormOfAnotherPerson', 'InvalidAccessKey', 'AccessKeyNotAllowed'];

export const asksToSignIn = ({ phone, viewer }: Visit, { name, status }: Rejection): boolean =>
  !phone &&
  !NOT_FOR_LACK_OF_SIGN_IN.includes(name) &&
  (status === 401 || (status === 403 && viewer.person === undefined));

export function Refused({
  visit,
  request,
  rejection,
  isFormUnavailable,
}: {
  readonly visit: Visit;
  readonly request: FastifyRequest;
  readonly rejection: Rejection;
  /** Whether the form’s own page waits for a rebuild, and so cannot show what was typed. */
  readonly isFormUnavailable: boolean;
}) {
  const { refused } = visit.words;
  const { status } = rejection;
  const typed = submittedFieldsOf(request);
  if (asksToSignIn(visit, rejection)) {
    return (
      <>
        <h1>
          <b>{typed.length > 0 ? refused.ended : refused.signInFirst}</b>
        </h1>
        {typed.length > 0 ? (
          <>
            <p class="big">{refused.kept}</p>
            <Kept visit={visit} url={request.url} typed={typed} />
          </>
        ) : (
          <p class="big">{refused.members}.</p>
        )}
        <p class="acts">
          <a
            class="btn line"
            href={typed.length > 0 ? '/sign-in' : visit.signInPath}
            target={typed.length > 0 ? '_blank' : undefined}
          >
            {visit.words.frame.signIn}
          </a>
        </p>
      </>
    );
  }
  // `Unavailable` can come before the form's origin is checked.
  const isPassing = status === 503 && rejection.name !== 'Unavailable';
  const mayRetry = typed.length > 0 && (isPassing || (isFormUnavailable && [409, 422].includes(status)));
  // Only for downloads: the original address of a wall would repeat its screen link's secret.
  const mayReload = rejection.name === 'TooManyDownloads';
  const overtakenBy = visit.refused?.overtakenBy;
  return (
    <>
      <h1>
        <b>{overtakenBy === undefined ? titleOfRefusal(visit, request, rejection) : refused.overtaken}</b>
      </h1>
      <p class="big">{overtakenBy ?? findEndedAccess(visit, rejection) ?? refusalText(visit, rejection)}</p>
      {rejection.recordedAt !== undefined && <p>{refused.onRecord}</p>}
      {mayRetry && <Kept visit={visit} url={request.url} typed={typed} />}
      <p class={mayRetry || mayReload ? 'acts' : undefined}>
        {mayReload && (
          <a class="btn" href={request.originalUrl.replace(/^[/\\]+/, '/')}>
            {refused.tryAgain}
          </a>
        )}
        <a class={mayRetry || mayReload ? 'btn line' : 'btn'} href="/">
          {refused.toToday}
        </a>
      </p>
    </>
  );
}

/** A refusal in the reader's language. Only a fault of the service has no text of its own. */
export function refusalText(visit: Visit, { name, details }: Rejection): string {
  const { words } = visit;
  if (name === 'LotOnHold') return describeHoldRefusal(visit, details);
  if (name === 'NotInLotThen') return describeShortfall(visit, details);
  if (name === 'UnknownFilter') return words.refused.unknownFilter({ value: String(details['value']) });
  if (name === 'PriceForUnknownMaterial' || name === 'PriceStatedTwice') {
    const materials = (details['materials'] as readonly string[]).map((code) => visit.materialName(code) ?? code);
    return `${words.refusals(name)} ${words.refused.concerns({ names: visit.say.list(materials) })}`;
  }
  if (name === 'MoreThanTheDebt' || name === 'MoreThanThePay') {
    const limit = { amount: String(details['limit']), currency: String(details['currency']) };
    return `${words.refusals(name)} ${words.refused.atMost({ amount: formatMoneyIn(visit.say.locale, limit) })}`;
  }
  // With `until`, the end has simply passed, and no vote was being called.
  if (name === 'SunsetTooEarly' && typeof details['earliest'] === 'string' && !('until' in details))
    return `${words.refusals(name)} ${words.refused.earliestLastDay({ day: visit.say.date(details['earliest']) })}`;
  // Someone who mistyped an address has no use for a pointer to the API's routes.
  return name === 'NoSuchRoute' ? words.refused.nothingHere : (words.refusals(name) ?? words.refused.failed);
}
