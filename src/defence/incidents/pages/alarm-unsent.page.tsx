// Answers an alarm that was sent as a plain form while the service could not store it.
import { Kept } from '#web/refused.tsx';
import type { Visit } from '#web/visit.ts';
import type { AlarmKind } from '../index.ts';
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
  const mayBeStored = visit.refused?.rejection.name === 'OutcomeUnknown';
  return (
    <div class="alarm night">
      <p class="where">
        <b>{site?.name}</b> {kinds[kind]}
      </p>
      {kind === 'hurt' && <EmergencyCallButton visit={visit} number={number} />}
      <div class="yours">
        <h1>
          <b>{mayBeStored ? words.assumeNobodyTold : words.nobodyTold}</b>
        </h1>
        <p>{words.unconfirmed}</p>
        <Kept visit={visit} url={visit.path} typed={[...(visit.refused?.typed ?? [])]} />
      </div>
      <SafetyAdvice visit={visit} kinds={[kind]} number={number} />
      <PlanAdvice visit={visit} plan={site?.plan} />
    </div>
  );
}
