// Public exports for adopting protocols from other communities.
export { matched, namedIn, type LeftOut, type Match, type Matched } from './matching.ts';
export { isModel, modelProtocols } from './models.ts';
export { latestText, originIn, originOf } from './origin.ts';
export * from './protocol-file.ts';
export { adoptionRejections } from './rejections.ts';
