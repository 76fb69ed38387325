// Services that other modules inject. They are not in the main index, because worker threads cannot load decorators.
export { EvidenceFiles } from '#community/evidence/evidence.service.ts';
export { FiledEvidence } from '../evidence.controller.ts';
