// Tells somebody who raised an alarm what to do first and whom to call. A site's plan adds to the safety advice.
import { readPhoneNumbers, sortByUrgency, type IncidentKind, type PlanRow } from '#defence/incidents';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';
import { findEmergencyNumbers } from './emergency-numbers.ts';

interface CallProps {
  readonly variant?: 'primary' | 'secondary';
  readonly phone: string;
  readonly label: (number: string) => string;
}

/** One button for each number. If it is unclear what to dial, the text is shown without a link. */
function CallButtons({ phone, label, variant = 'primary' }: CallProps) {
  const numbers = readPhoneNumbers(phone);
  if (numbers.length === 0) return <p class="step">{label(phone)}</p>;
  return (
    <div class="calls">
      {numbers.map(({ written, dialled }) => (
        <ButtonLink variant={variant} wide href={`tel:${dialled}`}>
          {label(written.replaceAll(' ', '\u00a0'))}
        </ButtonLink>
      ))}
    </div>
  );
}

interface EmergencyProps {
  readonly visit: Visit;
  readonly number: string | null;
}

export function EmergencyCallButton({ visit, number }: EmergencyProps) {
  const { advice } = visit.words.incidents;
  const { ambulance = advice.yourNumber } = findEmergencyNumbers(visit, number);
  return (
    <div class="emergency">
      <CallButtons phone={ambulance} label={(one) => advice.emergency({ number: one })} />
    </div>
  );
}

type Step = keyof Visit['words']['incidents']['advice']['steps'];

const STEPS: Readonly<Record<IncidentKind, readonly Step[]>> = {
  hurt: ['stay'],
  heat: ['keepAway', 'fire'],
  leak: ['gas', 'keepAway', 'doNotTouch'],
  'break-in': ['notAlone', 'leaveAsItIs'],
  sabotage: ['keepAway', 'leaveAsItIs'],
  damage: ['doNotUse'],
  other: ['getToSafety', 'keepAway'],
};

/** The advice that holds everywhere: the most urgent first, and each step once. */
export function SafetyAdvice({ visit, kinds, number }: EmergencyProps & { readonly kinds: readonly IncidentKind[] }) {
  const { advice } = visit.words.incidents;
  const { fire, ambulance } = findEmergencyNumbers(visit, number);
  const steps = new Set(sortByUrgency(kinds).flatMap((kind) => STEPS[kind]));
  const needsFireBrigade = steps.has('fire') || steps.has('gas');
  return (
    <>
      <p class="step">{[...steps].map((step) => advice.steps[step]).join(' ')}</p>
      {/* For an injury, the ambulance's number is at the top already. */}
      {needsFireBrigade && !(kinds.includes('hurt') && fire === ambulance) && (
        <CallButtons
          variant="secondary"
          phone={fire ?? advice.yourNumber}
          label={(one) => advice.fire({ number: one })}
        />
      )}
    </>
  );
}

export type Advice = Pick<PlanRow, 'firstStep' | 'call' | 'phone'>;

/** What the site's plan adds, and whom to call. */
export function PlanAdvice({ visit, plan }: { readonly visit: Visit; readonly plan?: Advice | undefined }) {
  const { advice } = visit.words.incidents;
  const { firstStep = null, call = null, phone = null } = plan ?? {};
  const isOfficer = visit.viewer.roles.some((role) => role === 'keeper' || role === 'steward');
  return (
    <>
      {firstStep !== null && (
        <p class="plan-step">
          {advice.ifSafe} <b>{firstStep}</b>
        </p>
      )}
      {phone === null ? (
        call === null ? (
          !isOfficer && <p>{advice.callAnybody}</p>
        ) : (
          <p>{advice.call({ whom: call })}.</p>
        )
      ) : (
        <CallButtons
          variant="secondary"
          phone={phone}
          label={(number) => advice.call({ whom: call === null ? number : `${call}, ${number}` })}
        />
      )}
    </>
  );
}
