// What concerns minutes but is no part of them: disputes about their votes, and changes to the names in them.
import type { PersonErased, PersonEvent } from '#community';
import type { Recorded } from '#kernel';
import type { DisputeEvent } from '../../disputes/dispute.events.ts';
import type { Stamp } from './text.ts';

const DISPUTE_EVENTS = ['DisputeOpened', 'DisputeRuled', 'DisputeLapsed', 'VoteRecounted'] as const;
export const NAME_EVENTS = ['NameCorrected', 'PersonErased'] as const;

export type MinutedDisputeEvent = Extract<DisputeEvent, { type: (typeof DISPUTE_EVENTS)[number] }>;
export type NameEvent = Extract<PersonEvent, { type: 'NameCorrected' }> | PersonErased;

/** It names nobody, because visitors read it too. */
export interface DisputeStep extends Stamp {
  readonly proposal: string;
  readonly step: 'opened' | 'upheld' | 'rejected' | 'lapsed' | 'recountAgrees' | 'recountDiffers';
}

export interface NameChange extends Stamp {
  readonly person: string;
  readonly isErased: boolean;
}

export const isOfDispute = (event: Recorded): event is Recorded<MinutedDisputeEvent> =>
  DISPUTE_EVENTS.some((type) => type === event.type);

const isOfName = (event: Recorded): event is Recorded<NameEvent> => NAME_EVENTS.some((type) => type === event.type);

function stepOf({ type, data }: MinutedDisputeEvent): DisputeStep['step'] {
  if (type === 'DisputeRuled') return data.finding;
  if (type === 'VoteRecounted') return data.agrees ? 'recountAgrees' : 'recountDiffers';
  return type === 'DisputeOpened' ? 'opened' : 'lapsed';
}

export const listDisputeSteps = (events: readonly Recorded[]): DisputeStep[] =>
  events.filter(isOfDispute).map((event) => {
    const { position, time, data } = event;
    return { position, time, proposal: data.proposal, step: stepOf(event) };
  });

export const listNameChanges = (events: readonly Recorded[]): NameChange[] =>
  events.filter(isOfName).map(({ position, time, type, data: { person } }) => ({
    position,
    time,
    person,
    isErased: type === 'PersonErased',
  }));
