export { applyMatches, idsToMatch, type LeftOut, type Match, type MatchResult } from './matching.ts';
export { isModel, listModelProtocols } from './models.ts';
export { latestProtocolText, originOfMeasure, findProtocolOrigin } from './origin.ts';
export * from './protocol-file.ts';
export { adoptionRejections } from './rejections.ts';
