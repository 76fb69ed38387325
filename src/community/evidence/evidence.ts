// The events and deciders for evidence. A file is identified by its content hash and stored only once, whoever uploads
// it.
import { isMember, type Membership } from '../index.ts';
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Fold,
} from '#kernel';
import { isEvidenceType } from './evidence-types.ts';
import type { DeleteEvidence, FileEvidence } from './evidence.commands.ts';

/** SHA-256 of the file's bytes, 64 hexadecimal digits. */
export type EvidenceHash = string;

export const evidenceStream = (hash: EvidenceHash): string => `evidence-${hash}`;

export type EvidenceFiled = Event<
  'EvidenceFiled',
  {
    readonly hash: EvidenceHash;
    /** In bytes. */
    readonly size: number;
    readonly mediaType: string;
    /** The person who filed it first. */
    readonly by: string;
  }
>;

export type EvidenceEvent =
  | EvidenceFiled
  /** Another person uploaded the same file, which is now theirs too. */
  | Event<'EvidenceFiledAgain', { readonly hash: EvidenceHash; readonly by: string }>
  /** Nothing used the file, and everybody who uploaded it was erased. It cannot be filed again. */
  | Event<'EvidenceDeleted', { readonly hash: EvidenceHash }>;

export const evidenceEvents = describeEvents<EvidenceEvent>({
  EvidenceFiled: { wire: 'defence.evidence-filed.v1', visibility: 'community' },
  EvidenceFiledAgain: { wire: 'defence.evidence-filed-again.v1', visibility: 'community' },
  EvidenceDeleted: { wire: 'defence.evidence-deleted.v1', visibility: 'community' },
});

export type Evidence =
  | { readonly status: 'absent'; readonly isDeleted?: true }
  /** `lastFiledAt` is a log position. */
  | { readonly status: 'filed'; readonly uploaders: readonly string[]; readonly lastFiledAt: number };

export const evidenceRejections = defineRejections({
  MayNotFileEvidence: [403, 'only members in good standing can file evidence', 'Ask one to file it for you.'],
  EvidenceAlreadyFiled: [409, 'this file is already on record', 'You can refer to it without uploading it again.'],
  MediaTypeNotTaken: [
    415,
    'the upload does not have a usable file type',
    'Send it with its own Content-Type, such as image/jpeg, or as application/octet-stream.',
  ],
  EvidenceNotFiled: [422, 'a file you referred to is not on record', 'Upload it as evidence first.'],
  EvidenceEmpty: [422, 'the file is empty', 'Choose another one.'],
  EvidenceIncomplete: [400, 'only part of the file arrived', 'It was not saved. Upload it again.'],
  PictureNotCleanable: [
    422,
    'this file cannot be shown without its GPS position',
    'That works only for undamaged JPEG, PNG and WebP photos, and for ordinary MP4, MOV and WebM films. Ask whoever added it for a copy of that kind.',
  ],
  EvidenceIsRemoved: [410, 'this file was removed', 'Only whoever added it and auditors can still open it.'],
  EvidenceIsDeleted: [
    410,
    'this file was deleted when the person who added it was erased',
    'The very same file cannot be added again. If you need it, make a new photo, scan or version.',
  ],
  EvidenceStoreUnavailable: [
    503,
    'evidence files cannot be saved or opened right now',
    'Try again in a moment. If it keeps happening, tell whoever runs the service.',
  ],
});

interface FilingContext extends Act {
  readonly membership: Membership;
}

/** Records a file as evidence. The caller must already have checked that `by` may file evidence. */
export function decideFiling(
  { hash, size, mediaType }: FileEvidence,
  state: Evidence,
  by: string,
): Decision<EvidenceEvent> {
  if (state.status === 'filed')
    return state.uploaders.includes(by)
      ? refuse(evidenceRejections.EvidenceAlreadyFiled({ hash }))
      : accept({ type: 'EvidenceFiledAgain', data: { hash, by } });
  if (state.isDeleted) return refuse(evidenceRejections.EvidenceIsDeleted());
  if (size === 0) return refuse(evidenceRejections.EvidenceEmpty());
  if (!isEvidenceType(mediaType)) return refuse(evidenceRejections.MediaTypeNotTaken({ mediaType }));
  return accept({ type: 'EvidenceFiled', data: { hash, size, mediaType, by } });
}

const evidenceFold: Fold<EvidenceEvent, Evidence> = {
  name: 'evidence',
  initial: { status: 'absent' },
  evolve(state, { type, data, position }) {
    if (type === 'EvidenceFiled' || type === 'EvidenceFiledAgain') {
      const earlier = state.status === 'filed' ? state.uploaders : [];
      return { status: 'filed', uploaders: [...earlier, data.by], lastFiledAt: position };
    }
    return type === 'EvidenceDeleted' ? { status: 'absent', isDeleted: true } : ignoreUnknown(state, type);
  },
};

export const evidenceDecider = decider<EvidenceEvent, Evidence>()({
  ...evidenceFold,
  decide: {
    FileEvidence: (command: FileEvidence, state: Evidence, { membership, actor }: FilingContext) =>
      isMember(membership) ? decideFiling(command, state, actor) : refuse(evidenceRejections.MayNotFileEvidence()),
  },
});

export const evidenceDeletionDecider = decider<EvidenceEvent, Evidence>()({
  ...evidenceFold,
  decide: {
    DeleteEvidence: ({ hash, unusedAt = Infinity }: DeleteEvidence, state): Decision<EvidenceEvent> =>
      state.status === 'filed' && state.lastFiledAt <= unusedAt
        ? accept({ type: 'EvidenceDeleted', data: { hash } })
        : accept(),
  },
});
