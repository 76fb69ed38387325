// Checks whether a call's incident, gathering or rally still needs help.
import { CHARTER_STREAM, type CharterEvent, type LoadNow } from '#community';
import { gatheringFold, gatheringStream, whyCannotOrganise, type RecordedMove } from '../gatherings/index.ts';
import { incidentFold, incidentStream } from '../incidents/index.ts';
import type { Fold, Instant, Rejection, Viewer } from '#kernel';
import type { Occasion } from './call.events.ts';
import type { Call } from './call.ts';
import { callRejections } from './rejections.ts';

interface Cause {
  readonly occasion: Occasion;
  readonly subject: string;
}

/** When each voted rally ends, by the id of its proposal. */
const ralliesFold: Fold<
  CharterEvent,
  Readonly<Record<string, { readonly until: Instant; readonly ratified?: true }>>
> = {
  name: 'rallies',
  initial: {},
  evolve(state, { type, data }) {
    if (type === 'RallyMandated') return { ...state, [data.proposal]: { until: data.until } };
    if (type === 'EmergencyRatified' && data.stands?.kind === 'rally')
      return { ...state, [data.decision]: { until: data.stands.until, ratified: true } };
    if (type !== 'EmergencyAnnulled' || state[data.proposal]?.ratified) return state;
    const { [data.proposal]: _annulled, ...others } = state;
    return others;
  },
};

/** Any member may call for help with an incident or a rally. For a gathering, only its organisers may. */
export function whyCannotCallForHelp(
  { occasion, subject }: Cause,
  viewer: Viewer,
  load: LoadNow,
  now: Instant,
): Rejection | undefined {
  if (!viewer.member) return callRejections.MayNotCallForHelp();
  if (occasion === 'gathering') return whyCannotOrganise(load(gatheringFold, gatheringStream(subject)), viewer, now);
  const isOn =
    occasion === 'incident'
      ? load(incidentFold, incidentStream(subject)).status === 'open'
      : now < (load(ralliesFold, CHARTER_STREAM)[subject]?.until ?? now);
  return isOn ? undefined : callRejections.NothingToHelpWith();
}

/** Whether the call has ended because its incident was closed, its gathering cancelled or its rally annulled. */
export function isCalledOff({ occasion, subject }: Cause, load: LoadNow): boolean {
  if (occasion === 'incident') return load(incidentFold, incidentStream(subject)).status !== 'open';
  if (occasion === 'rally') return load(ralliesFold, CHARTER_STREAM)[subject] === undefined;
  return load(gatheringFold, gatheringStream(subject)).status === 'cancelled';
}

/** The moves of the call's gathering, if it is for one. */
export function loadMoves(call: Call, load: LoadNow): readonly RecordedMove[] {
  if (call.status === 'absent' || call.occasion !== 'gathering') return [];
  const gathering = load(gatheringFold, gatheringStream(call.subject));
  return gathering.status === 'absent' ? [] : gathering.moves;
}
