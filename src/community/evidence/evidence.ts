// The event and decider for evidence. A file is identified by its content hash and recorded only once, whoever uploads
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
  type Recorded,
} from '#kernel';
import { isEvidenceType } from './evidence-types.ts';
import type { FileEvidence } from './evidence.commands.ts';

/** SHA-256 of the file's bytes, 64 hexadecimal digits. */
export type EvidenceHash = string;

export const evidenceStream = (hash: EvidenceHash): string => `evidence-${hash}`;

export type EvidenceEvent = Event<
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

export const evidenceEvents = describeEvents<EvidenceEvent>({
  EvidenceFiled: { wire: 'defence.evidence-filed.v1', visibility: 'community' },
});

export type Evidence = { readonly status: 'absent' } | { readonly status: 'filed' };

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
    'That works only for undamaged JPEG, PNG and WebP photos. For the original, remove `/picture` from the address.',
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
  if (state.status === 'filed') return refuse(evidenceRejections.EvidenceAlreadyFiled({ hash }));
  if (size === 0) return refuse(evidenceRejections.EvidenceEmpty());
  if (!isEvidenceType(mediaType)) return refuse(evidenceRejections.MediaTypeNotTaken({ mediaType }));
  return accept({ type: 'EvidenceFiled', data: { hash, size, mediaType, by } });
}

export const evidenceDecider = decider<EvidenceEvent, Evidence>()({
  name: 'evidence',
  initial: { status: 'absent' },
  decide: {
    FileEvidence: (command: FileEvidence, state: Evidence, { membership, actor }: FilingContext) =>
      isMember(membership) ? decideFiling(command, state, actor) : refuse(evidenceRejections.MayNotFileEvidence()),
  },
  evolve: (state: Evidence, event: Recorded<EvidenceEvent>): Evidence =>
    event.type === 'EvidenceFiled' ? { status: 'filed' } : ignoreUnknown(state, event.type),
});
