// The handover commands and checks that pages use.
export { MATERIAL_CODE } from '../lots/material.commands.ts';
export { tolerancePercent, checkArrivalAmounts } from './arrival.ts';
export { ExplainDifference } from './difference.commands.ts';
export { AddArrivalPhotos } from './photos.commands.ts';
