// Requests to addresses that people type in, which must not lead into the operator's own network.
export { clientFor } from './http-client.ts';
export * from './outbound.ts';
export * from './public-address.ts';
export * from './rejections.ts';
