// The wire-level EventStoreDB test server.
export { TestServer } from './server.ts';
export type { TestServerOptions } from './server.ts';
export { Network } from './network.ts';
export { SpawnedServer } from './spawned-server.ts';
export { Store } from './store.ts';
