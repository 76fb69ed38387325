export * from './attempt.events.ts';
export * from './requestable-materials.ts';
