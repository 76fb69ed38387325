// Tells somebody who raised an alarm what to do first and whom to call, using the site's plan if there is one.
import type { IncidentKind, PlanRow } from '../index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';

/** The default emergency number. Mobile phones connect it to the emergency services in most countries. */
export const DEFAULT_EMERGENCY_NUMBER = '112';

/** Turns a phone number into a `tel:` link. Drops the `(0)` in numbers like `+49 (0)30`, because it is not dialled. */
const toTelUrl = (number: string): string => `tel:${number.replace(/^(\+\d+\s*)\(0\)/, '$1').replace(/[^\d+]/g, '')}`;

export function EmergencyCallButton({ visit, number }: { readonly visit: Visit; readonly number: string | null }) {
  const { advice } = visit.words.incidents;
  return (
    <div class="emergency">
      <ButtonLink wide href={toTelUrl(number ?? DEFAULT_EMERGENCY_NUMBER)}>
        {advice.emergency({ number: number ?? DEFAULT_EMERGENCY_NUMBER })}
      </ButtonLink>
      {number === null && <p class="small">{advice.usualNumber({ number: DEFAULT_EMERGENCY_NUMBER })}</p>}
    </div>
  );
}

export const FireBrigadeCallButton = ({ visit, number }: { readonly visit: Visit; readonly number: string | null }) => (
  <ButtonLink variant="secondary" wide href={toTelUrl(number ?? DEFAULT_EMERGENCY_NUMBER)}>
    {visit.words.incidents.advice.fire({ number: number ?? DEFAULT_EMERGENCY_NUMBER })}
  </ButtonLink>
);

interface Props {
  readonly visit: Visit;
  readonly kind: IncidentKind;
  readonly plan?: PlanRow | undefined;
}

export function FirstStepAdvice({ visit, kind, plan }: Props) {
  const { advice } = visit.words.incidents;
  const { firstStep = null, call = null, phone = null } = plan ?? {};
  return (
    <>
      <p class="step">{firstStep ?? advice.steps[kind]}</p>
      {phone === null ? (
        <p>{call === null ? advice.callAnybody : `${advice.call({ whom: call })}.`}</p>
      ) : (
        <ButtonLink variant="secondary" wide href={toTelUrl(phone)}>
          {advice.call({ whom: [call ?? [], phone.replaceAll(' ', '\u00a0')].flat().join(', ') })}
        </ButtonLink>
      )}
    </>
  );
}
