// Makes HTTP requests to addresses that people type in, and keeps those requests out of the operator's private network.
export { httpClientFor } from './http-client.ts';
export * from './outbound.ts';
export * from './public-address.ts';
export * from './rejections.ts';
