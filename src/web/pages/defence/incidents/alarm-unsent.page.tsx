// Answers an alarm that was sent as a plain form while the service could not store it. An earlier try may have been
// stored, so it is not certain that nobody knows.
import { Kept } from '#web/refused.tsx';
import type { Visit } from '#web/visit.ts';
import type { AlarmKind } from '#defence/incidents';
import { EmergencyCallButton, PlanAdvice, SafetyAdvice } from './advice.tsx';
import type { LabelledSite } from './alarm.page.tsx';

interface Props {
  readonly visit: Visit;
  readonly kind: AlarmKind;
  readonly site: LabelledSite | undefined;
  readonly number: string | null;
}

export function AlarmUnsentPage({ visit, kind, site, number }: Props) {
  const { alarm: words, kinds } = visit.words.incidents;
  return (
    <div class="alarm night">
      <p class="where">
        <b>{site?.name}</b> {kinds[kind]}
      </p>
      {kind === 'hurt' && <EmergencyCallButton visit={visit} number={number} />}
      <div class="yours">
        <h1>
          <b>{words.assumeNobodyTold}</b>
        </h1>
        <p>{words.unconfirmed}</p>
        <Kept visit={visit} url={visit.path} typed={[...(visit.refused?.typed ?? [])]} />
      </div>
      <SafetyAdvice visit={visit} kinds={[kind]} number={number} />
      <PlanAdvice visit={visit} plan={site?.plan} />
    </div>
  );
}
