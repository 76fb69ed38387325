// What the API reference needs to know about the OpenAPI document.
export { type ApiGroup, placeIn } from './api-groups.ts';
export { sharedParameterName } from './api-parameters.ts';
export { COMMON_REFUSALS, FAULT } from './api-problems.ts';
export type { Schema } from './api-schemas.ts';
export type { ApiAnswer, OpenApi, Operation } from './openapi.ts';
