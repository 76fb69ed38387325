// What was owed, and had become another matter before it was done: that is on record, as it would be owed for ever otherwise.
import { describeEvents, type Event } from '#kernel';

/** A delegation was revoked or given to somebody else, a proposal admitted, a dispute ruled on, a contest of what failed is over. `undertaking`: the key of what was owed. */
export type UndertakingEvent = Event<'UndertakingSettled', { readonly undertaking: string }>;

export const undertakingEvents = describeEvents<UndertakingEvent>({
  // Whose votes were delegated to whom is the owners' to know.
  UndertakingSettled: { wire: 'governance.undertaking-settled.v1', visibility: () => [] },
});

export const undertakingSettled = (undertaking: string): UndertakingEvent => ({
  type: 'UndertakingSettled',
  data: { undertaking },
});

/** Discharges what was owed under that key. */
export const undertakingKeyOf = ({ data }: { readonly data: UndertakingEvent['data'] }): string => data.undertaking;
