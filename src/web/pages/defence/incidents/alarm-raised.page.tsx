// What stands in for an open incident's page while the views are being rebuilt, and on a locked phone.
import { CatchingUpNote } from '#web/catching-up.tsx';
import type { Visit } from '#web/visit.ts';
import { sortByUrgency, type AlarmKind, type KnownIncident } from '#defence/incidents';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice, type Advice } from './advice.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';

interface Props {
  readonly visit: Visit;
  readonly incident: KnownIncident;
  readonly plan: Advice | undefined;
  readonly number: string | null;
  readonly progress: number | undefined;
}

export function AlarmRaisedPage({ visit, incident, plan, number, progress }: Props) {
  const { incidents: words, catchingUp } = visit.words;
  const kinds = sortByUrgency(incident.kinds);
  return (
    <div class="alarm night">
      <p class="where">
        <b>{incident.location}</b>
      </p>
      <h1>
        <b>{words.alarm.recorded}:</b> {kinds.map((kind) => words.kinds[kind]).join(', ')}
      </h1>
      {kinds.includes('hurt') && <EmergencyCallButton visit={visit} number={number} />}
      <SafetyAdvice visit={visit} kinds={kinds} number={number} />
      <PlanAdvice visit={visit} plan={plan} />
      <p>{words.alarm.mayBeLate}</p>
      <CatchingUpNote visit={visit} progress={progress} />
      <p>{catchingUp.reloads}</p>
    </div>
  );
}

/** Shows nothing of the incident: only what the person tapped, and the general advice for it. */
export function SentFromLockedPhonePage({
  visit,
  kind,
  number,
}: Pick<Props, 'visit' | 'number'> & { readonly kind: AlarmKind }) {
  const { alarm: words, kinds } = visit.words.incidents;
  return (
    <div class="alarm night">
      <p class="where">{kinds[kind]}</p>
      <h1>
        <b>{words.recorded}</b>
      </h1>
      {kind === 'hurt' && <EmergencyCallButton visit={visit} number={number} />}
      <SafetyAdvice visit={visit} kinds={[kind]} number={number} />
      <PlanAdvice visit={visit} />
      <ButtonLink variant="secondary" wide href="/phone?to=/incidents">
        {words.unlockToFollow}
      </ButtonLink>
    </div>
  );
}
