// Deciders for a picture, sound or film: adding it, describing it and recording consent, and withdrawing it
// permanently.
import type { LoadNow } from '#community';
import { accept, decider, ignoreUnknown, refuse, type Decision, type Fold, type Rejection } from '#kernel';
import { mediumStream, type MediumEvent } from './media.events.ts';
import type { AddMedium, DescribeMedium, WithdrawMedium } from './medium.commands.ts';
import { mediaRejections as rejections } from './rejections.ts';
import type { WritingRights } from './writers.ts';

type Status = 'absent' | 'added' | 'described' | 'withdrawn';

const mediumFold: Fold<MediumEvent, Status> = {
  name: 'medium',
  initial: 'absent',
  evolve(status, { type }) {
    if (type === 'MediumAdded') return status === 'absent' ? 'added' : status;
    if (type === 'MediumDescribed') return 'described';
    return type === 'MediumWithdrawn' ? 'withdrawn' : ignoreUnknown(status, type);
  },
};

export function whyCannotAddMedia({ mayWrite, publicity }: WritingRights): Rejection | undefined {
  if (!mayWrite) return rejections.NotAChronicler();
  return publicity.pictures ? undefined : rejections.PicturesNotPublic();
}

/**
 * Checks that every medium exists and has a description. Withdrawn media pass, so that a story that used one can still
 * be corrected; the story shows a notice in its place.
 */
export function whyCannotShowMedia(media: readonly string[], load: LoadNow): Rejection | undefined {
  for (const medium of media) {
    const status = load(mediumFold, mediumStream(medium));
    if (status === 'absent') return rejections.NoSuchMedium({ medium });
    if (status === 'added') return rejections.MediumNotDescribed({ medium });
  }
  return undefined;
}

export const mediumDecider = decider<MediumEvent, Status>()({
  ...mediumFold,
  decide: {
    AddMedium({ medium, file }: AddMedium, status, writing: WritingRights): Decision<MediumEvent> {
      const obstacle = whyCannotAddMedia(writing);
      if (obstacle) return refuse(obstacle);
      if (status === 'withdrawn') return refuse(rejections.MediumIsWithdrawn());
      return accept({ type: 'MediumAdded', data: { medium, ...file } });
    },

    DescribeMedium(
      { medium, description, consent }: DescribeMedium,
      status,
      writing: WritingRights,
    ): Decision<MediumEvent> {
      const obstacle = whyCannotAddMedia(writing);
      if (obstacle) return refuse(obstacle);
      if (status === 'absent') return refuse(rejections.NoSuchMedium());
      if (status === 'withdrawn') return refuse(rejections.MediumIsWithdrawn());
      return accept({ type: 'MediumDescribed', data: { medium, description, consent } });
    },
  },
});

export const withdrawMediumDecider = decider<MediumEvent, Status>()({
  ...mediumFold,
  decide: {
    WithdrawMedium(
      { medium }: WithdrawMedium,
      status,
      { hasLink }: { readonly hasLink: boolean },
    ): Decision<MediumEvent> {
      if (!hasLink || status === 'absent') return refuse(rejections.NoSuchMedium());
      if (status === 'withdrawn') return refuse(rejections.MediumIsWithdrawn());
      return accept({ type: 'MediumWithdrawn', data: { medium } });
    },
  },
});
