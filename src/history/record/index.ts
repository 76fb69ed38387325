// Public exports of the record.
export type { BallotRun, RecordAsked } from './record.queries.ts';
export { recordRegistry } from './record.registry.ts';
export { aboutMaterial, aboutProtocol, codeIn, isRoutine, THING } from './things.ts';
