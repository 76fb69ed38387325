// Public exports of the record.
export type { BallotRun, RecordQuery } from './record.queries.ts';
export { recordRegistry } from './record.registry.ts';
export { aboutMaterial, aboutProtocol, parseSubjectCode, isRoutine, SUBJECT_PATTERN } from './subjects.ts';
