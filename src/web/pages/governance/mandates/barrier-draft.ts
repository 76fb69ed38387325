// Links to a barrier form that is already filled in.

/** The initial values of a barrier form. */
export interface BarrierDraft {
  readonly materials?: readonly string[];
  readonly parties?: readonly string[];
  readonly title?: string;
}

export function draftAsQuery({ materials = [], parties = [], title = '' }: BarrierDraft): Record<string, string> {
  const fields = { materials: materials.join(), parties: parties.join(), title };
  return Object.fromEntries(Object.entries(fields).filter(([, text]) => text !== ''));
}

export const orderBarrierPath = (draft: BarrierDraft): string =>
  `/barriers/new?${new URLSearchParams(draftAsQuery(draft)).toString()}`;
