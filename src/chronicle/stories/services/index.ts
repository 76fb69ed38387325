// Services that pages inject. They are not in the main index, because worker threads cannot load decorators.
export * from '../story-resolver.service.ts';
