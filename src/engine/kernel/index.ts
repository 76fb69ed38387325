// The kernel's exports. The kernel is pure TypeScript and imports nothing from the rest of the project.
export * from './buckets.ts';
export * from './canonical-json.ts';
export * from './caught.ts';
export * from './clock.ts';
export * from './decider.ts';
export * from './defined.ts';
export * from './event.ts';
export * from './file-name.ts';
export * from './ids.ts';
export * from './local-time.ts';
export * from './merkle.ts';
export * from './period.ts';
export * from './quantity.ts';
export * from './rejection.ts';
export * from './signed-code.ts';
export * from './time-in-words.ts';
export * from './viewer.ts';
