// Resolutions: decisions that the service does not enforce. The charter tracks which are in force, so that only one
// vote can end each. It keeps none of their words.
import { bucketOf, defined, emptyBuckets, ignoreUnknown, withBucket, type Buckets, type Event } from '#kernel';
import { proposalReaders } from './publicity.ts';
import type { ByCouncil } from './body.ts';

export interface ResolutionTerms {
  /** True if it is something to do once. Otherwise it is a standing rule. */
  readonly once?: boolean;
  /** Id of the resolution whose place it takes. */
  readonly replaces?: string;
  /** Id of the resolution that it ends. It then does nothing else, and is never in force itself. */
  readonly ends?: string;
}

export type ResolutionEvent =
  /** A vote has adopted a resolution. `proposal` serves as the resolution's id. */
  | Event<
      'ResolutionAdopted',
      ResolutionTerms & ByCouncil & { readonly proposal: string; readonly title: string; readonly prose: string }
    >
  /** A steward has marked a resolution as done, so it is no longer in force. */
  | Event<'ResolutionDone', { readonly proposal: string; readonly by: string; readonly note: string }>
  /** A steward has taken back the mark that a resolution was done, so it is in force again. */
  | Event<'ResolutionReopened', { readonly proposal: string; readonly by: string }>;

export const resolutionEvents = {
  ResolutionAdopted: { wire: 'community.resolution-adopted.v1', visibility: proposalReaders },
  ResolutionDone: { wire: 'community.resolution-done.v1', visibility: proposalReaders },
  ResolutionReopened: { wire: 'community.resolution-reopened.v1', visibility: proposalReaders },
} as const;

/** A resolution that no vote has ended or replaced. */
export interface Resolution extends ByCouncil {
  readonly once: boolean;
  readonly isDone: boolean;
}

/** A resolution of the council that the council itself replaced, or ended. */
interface Overtaken {
  readonly successor: string | null;
}

/** Keyed by the id of the proposal that adopted each. */
export type Resolutions = Buckets<Readonly<Record<string, Resolution | Overtaken>>>;

export const NO_RESOLUTIONS: Resolutions = emptyBuckets({});

export function findResolution(resolutions: Resolutions, id: string): Resolution | undefined {
  const entry = bucketOf(resolutions, id)[id];
  return entry && 'successor' in entry ? undefined : entry;
}

/** The id of what the council has since put in a resolution's place, or else its own. Null if the council ended it. */
export function followCouncilChanges(resolutions: Resolutions, id: string): string | null {
  const entry = bucketOf(resolutions, id)[id];
  if (!entry || !('successor' in entry)) return id;
  return entry.successor === null ? null : followCouncilChanges(resolutions, entry.successor);
}

/** Picks just the terms out of a larger object. What is absent or false is left out, so that no hash changes. */
export const resolutionTermsOf = ({ once, replaces, ends }: ResolutionTerms): ResolutionTerms => ({
  ...(once && { once }),
  ...defined({ replaces, ends }),
});

/** The id of the resolution that this one replaces or ends, if any. */
export const resolutionEndedBy = ({ replaces, ends }: ResolutionTerms): string | undefined => replaces ?? ends;

function withResolution(
  resolutions: Resolutions,
  id: string,
  resolution: Resolution | Overtaken | undefined,
): Resolutions {
  const { [id]: _, ...others } = bucketOf(resolutions, id);
  return withBucket(resolutions, id, resolution ? { ...others, [id]: resolution } : others);
}

export function applyResolutionEvent(resolutions: Resolutions, event: ResolutionEvent): Resolutions {
  switch (event.type) {
    case 'ResolutionAdopted': {
      const { proposal, once = false, ends, council } = event.data;
      const ended = resolutionEndedBy(event.data);
      const overtaken = council && { successor: ends === undefined ? proposal : null };
      const others = ended === undefined ? resolutions : withResolution(resolutions, ended, overtaken);
      return ends === undefined
        ? withResolution(others, proposal, { once, isDone: false, ...defined({ council }) })
        : others;
    }
    case 'ResolutionDone':
    case 'ResolutionReopened': {
      const { proposal } = event.data;
      const before = findResolution(resolutions, proposal);
      return withResolution(resolutions, proposal, before && { ...before, isDone: event.type === 'ResolutionDone' });
    }
    default:
      return ignoreUnknown(resolutions, event);
  }
}
