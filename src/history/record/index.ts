import type { Registered } from '#runtime';
import { recordView } from './record.view.ts';

export type { BallotRun, RecordQuery, RecordTables } from './record.queries.ts';
export { REACHES, recordView } from './record.view.ts';
export {
  CHARTER_SUBJECT,
  decisionsTag,
  materialSubjectKey,
  protocolSubjectKey,
  parseSubjectCode,
  subjectsMentionedIn,
  SUBJECT_PATTERN,
} from './subjects.ts';

export const recordRegistry: Registered = { views: [recordView] };
