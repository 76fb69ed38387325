// The event that closes a process's task when it is no longer needed. Without it, the task would stay due for ever.
import { describeEvents, type Event } from '#kernel';

/**
 * Closes a task that turned out to be unnecessary, such as ending a delegation that was already revoked. `undertaking`
 * is the task's key.
 */
export type UndertakingEvent = Event<'UndertakingSettled', { readonly undertaking: string }>;

export const undertakingEvents = describeEvents<UndertakingEvent>({
  // Private, because the key can reveal who has delegated their vote.
  UndertakingSettled: { wire: 'governance.undertaking-settled.v1', isBookkeeping: true, visibility: () => [] },
});

export const undertakingSettledEvent = (undertaking: string): UndertakingEvent => ({
  type: 'UndertakingSettled',
  data: { undertaking },
});

/** The key of the task that this event closes. */
export const undertakingKeyOf = ({ data }: { readonly data: UndertakingEvent['data'] }): string => data.undertaking;
